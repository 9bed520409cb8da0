/** Renders a scene's layout as SVG. */

import { heading, type Point } from '../../../../player/coordinates/geometry.ts';
import { isRoster } from '../../../../player/coordinates/roster.ts';
import type { PlacedNode, PlacedRing } from '../../../../player/coordinates/scene-layout.ts';
import type { CloseUp } from '../../../../player/scene/close-up.ts';
import { INVOLVED } from '../../../../player/scene/weight.ts';
import { tRun } from '../language/t.ts';
import type { PageState } from '../worker/page-state.ts';
import { CardFrame } from './card-frame.tsx';
import { Grid } from './grid.tsx';
import { TableBesideNode } from './routing-table.tsx';
import { cellPath, cross, disc, groupClass, point, Shape, StyledText, TimerRing } from './shapes.tsx';
import { findChoice, type PictureView } from './viewport.ts';

interface PictureProps {
  readonly page: PageState;
  readonly view: PictureView;
  /** If it stands below the ring. */
  readonly closeUp?: CloseUp | null;
  readonly onSelect: (address: number) => void;
}

const HEADS: Readonly<Record<string, string>> = {
  known: 'url(#finger)',
  response: 'url(#finger)',
  wrong: 'url(#wrong)',
  arrived: 'url(#way)',
  misleading: 'url(#wrong)',
  duplicate: 'url(#blocked)',
  'one-way': 'url(#wrong)',
};
const ANCHORS = ['start', 'middle', 'end'] as const;
/** Smaller nodes cannot be selected without zooming. */
const TINY = 0.14;

export function Picture(props: PictureProps) {
  const { view } = props;
  const { scene } = props.page;
  const { layout, unit, pixel, width, height } = view;
  const isInSight = (position: Point) => {
    const { x, y } = pixel(position);
    return x > -60 && y > -60 && x < width + 60 && y < height + 60;
  };
  const placedNodes = layout.nodes.filter(isInSight);
  const paths = new Map<string, string>();
  const add = (name: string, path: string) => paths.set(name, (paths.get(name) ?? '') + path);
  for (const cell of layout.cells)
    add(`cells ${cell.kind} is-${cell.tone}`, cellPath(cell.kind, pixel(cell), cell.size * unit));
  for (const placed of layout.fenced) add('fence', disc(pixel(placed), layout.outerRadius(placed) * unit + 4));
  for (const placed of placedNodes) if (placed.size < TINY) add(`crowd is-${placed.node.tone}`, disc(pixel(placed), 1));
  const lines = layout.lines.map(({ curve, kind, isEnd, tone, width: band }, index) => {
    const [from, towards, to] = curve.map(pixel);
    const path = `M${point(from)}Q${point(towards)} ${point(to)}${kind === 'lost' && isEnd ? cross(to, 6) : ''}`;
    return (
      <path
        key={index}
        className={`stroke ${kind}${tone === undefined ? '' : ` is-${tone}`}`}
        style={band === undefined ? undefined : { strokeWidth: band * unit }}
        d={path}
        markerEnd={isEnd && tone !== 'faded' ? HEADS[kind] : undefined}
      />
    );
  });
  // The few arrows of a spreading update would vanish behind the nodes that they pass.
  const hasLinesOnTop = isRoster(scene);
  return (
    <g
      fontSize={1.72 * unit}
      className={scene.isRequestDimmed ? 'dimmed' : scene.arrows.length > 8 ? 'busy' : undefined}
    >
      {layout.rings.map((ring, index) => (
        <Band key={index} ring={ring} view={view} />
      ))}
      {props.closeUp && <CloseUpBand view={view} closeUp={props.closeUp} />}
      {layout.cards.map((card) => (
        <CardFrame key={card.process} card={card} view={view} />
      ))}
      {!hasLinesOnTop && lines}
      {[...paths].map(([name, path]) => (
        <path key={name} className={name} d={path} />
      ))}
      {placedNodes.map(
        (placed, index) =>
          placed.size >= TINY &&
          placed.node.process === undefined && (
            <Shape key={index} mark={placed.node} at={pixel(placed)} r={placed.size * unit} />
          ),
      )}
      {placedNodes.map(
        (placed) =>
          placed.size >= TINY &&
          placed.node.process !== undefined && (
            <Process key={placed.node.process} {...props} spot={placed} address={placed.node.process} />
          ),
      )}
      {/* Important nodes again, on top of their neighbours. The order above is for the arrow keys. */}
      {placedNodes.length > 32 &&
        placedNodes.map(
          (placed, index) =>
            placed.node.weight >= INVOLVED &&
            findChoice(props.page, placed.node.process) === undefined && (
              <g key={index} className={`is-${placed.node.tone}`} pointerEvents="none">
                <Shape mark={placed.node} at={pixel(placed)} r={placed.size * unit} />
              </g>
            ),
        )}
      {hasLinesOnTop && <g pointerEvents="none">{lines}</g>}
      <Grid view={view} />
      {layout.tables.map((placed) => (
        <TableBesideNode key={placed.table.process} placed={placed} view={view} />
      ))}
      {layout.texts.filter(isInSight).map((text, index) => (
        <text
          key={index}
          className={`words${text.isLabel ? ' label' : ''}${text.isTitle ? ' title' : ''}`}
          {...pixel(text)}
          textAnchor={ANCHORS[2 * text.align]}
        >
          <StyledText words={text.words} as="tspan" />
        </text>
      ))}
    </g>
  );
}

/**
 * The ring, with a tick at 0. The arc that contains the key is amber: the peer at its end owns the
 * key.
 */
function Band({ ring, view: { unit, pixel } }: { readonly ring: PlacedRing; readonly view: PictureView }) {
  const [{ x, y }, radius] = [pixel(ring), ring.radius * unit];
  const nodes = ring.nodes.map(({ node }) => node);
  const isClosed = ring.arcs[0]?.length === 1;
  const key = nodes.find(({ process, isNamed }) => process === undefined && isNamed)?.at;
  const live = nodes
    .filter(({ process, state }) => process !== undefined && !['stopped', 'gone', 'new'].includes(state))
    .map(({ at }) => at);
  const from = live.findLast((at) => at < (key ?? 0)) ?? live[live.length - 1] - 1;
  const to = live.find((at) => at >= (key ?? 0)) ?? live[0] + 1;
  const position = (turn: number) => point({ x: x + radius * heading(turn).x, y: y + radius * heading(turn).y });
  const arc = (start: number, length: number) =>
    `M${position(start)}A${radius},${radius} 0 ${Number(length > 0.5)} 1 ${position(start + length)}`;
  return (
    <>
      <circle className={isClosed ? 'band' : 'band open'} cx={x} cy={y} r={radius} />
      {!isClosed && <path className="band" d={ring.arcs.map(({ start, length }) => arc(start, length)).join('')} />}
      {key !== undefined && isClosed && live.length > 1 && <path className="band sought" d={arc(from, to - from)} />}
      <path className="tick" d={`M${position(0)}v-12`} />
    </>
  );
}

/** Marks the part of the ring that the close-up shows. */
function CloseUpBand({
  view: { layout, unit, pixel },
  closeUp,
}: {
  readonly view: PictureView;
  readonly closeUp: CloseUp;
}) {
  const ring = layout.findRing(closeUp.centre);
  const turns = closeUp.peers.flatMap(
    ({ process }) => ring?.nodes.find(({ node }) => node.process === process)?.node.at ?? [],
  );
  if (ring === undefined || turns.length === 0) return null;
  const [{ x, y }, radius] = [pixel(ring), ring.radius * unit - 16];
  const [from, length] = [turns[0] - 0.01, ((turns[turns.length - 1] - turns[0] + 1) % 1) + 0.02];
  const position = (turn: number) => point({ x: x + radius * heading(turn).x, y: y + radius * heading(turn).y });
  const path = `M${position(from)}A${radius},${radius} 0 ${Number(length > 0.5)} 1 ${position(from + length)}`;
  return <path className="band zoomed" d={path} />;
}

function Process({
  page,
  view,
  spot: placed,
  address,
  onSelect,
}: PictureProps & { readonly spot: PlacedNode; readonly address: number }) {
  const { node } = placed;
  const [at, r] = [view.pixel(placed), placed.size * view.unit];
  const choice = findChoice(page, address);
  const group = node.group === undefined ? '' : `, ${tRun(page.scene.grid?.groupWord ?? '')} ${node.group}`;
  const around = { cx: at.x, cy: at.y, r: Math.max(12, (node.shape === 'square' ? 1.25 * r : r) + 4) };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button cannot stand in a drawing
    <g
      role="button"
      tabIndex={-1}
      aria-label={`${choice === undefined ? '' : `${choice.letter}: `}${page.peers[address].name}, ${tRun(node.word)}${group}`}
      className={`peer is-${node.tone}${groupClass(node.group)}${page.selected === address ? ' chosen' : ''}`}
      data-address={address}
      onClick={() => onSelect(address)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        onSelect(address);
      }}
    >
      <circle className="hit" {...around} />
      {/* The letter of a choice takes the place of the group's number. */}
      <Shape mark={choice === undefined ? node : withoutGroup(node)} at={at} r={r} />
      {node.timeLeft !== undefined && (
        <TimerRing at={at} r={(node.shape === 'square' ? 1.3 * r : r) + 0.5 * view.unit} timeLeft={node.timeLeft} />
      )}
      {node.waits !== undefined && (
        <circle className="waits" {...around} pathLength={1} strokeDasharray={`${node.waits} 1`} />
      )}
      {choice !== undefined && (
        <g className={`letter ${choice.mark ?? ''}`}>
          <circle {...around} r={r + 2} />
          <text {...at}>{choice.mark === null ? choice.letter : { right: '✓', wrong: '✕' }[choice.mark]}</text>
        </g>
      )}
    </g>
  );
}

const withoutGroup = ({ group: _, ...node }: PlacedNode['node']) => node;
