/** Paints a sheet as SVG. */

import { heading, type PlacedNode, type Point } from '../../session/picture/scene-layout.ts';
import { tRun } from '../language/t.ts';
import type { PageState } from '../worker/page-state.ts';
import { cellPath, cross, disc, point, Shape, StyledText } from './shapes.tsx';
import { findChoice, type PictureView } from './viewport.ts';

interface PictureProps {
  readonly page: PageState;
  readonly view: PictureView;
  readonly onSelect: (address: number) => void;
}

const HEADS: Readonly<Record<string, string>> = {
  known: 'url(#finger)',
  wrong: 'url(#wrong)',
  arrived: 'url(#way)',
  misleading: 'url(#wrong)',
};
const ANCHORS = ['start', 'middle', 'end'] as const;
/** Smaller marks cannot be chosen without zoom. */
const TINY = 0.14;

export function Picture(props: PictureProps) {
  const { view } = props;
  const { sheet, unit, pixel, width, height } = view;
  const isInSight = (place: Point) => {
    const { x, y } = pixel(place);
    return x > -60 && y > -60 && x < width + 60 && y < height + 60;
  };
  const spots = sheet.nodes.filter(isInSight);
  const paths = new Map<string, string>();
  const add = (name: string, path: string) => paths.set(name, (paths.get(name) ?? '') + path);
  for (const cell of sheet.cells)
    add(`cells ${cell.kind} is-${cell.tone}`, cellPath(cell.kind, pixel(cell), cell.size * unit));
  for (const spot of spots) if (spot.size < TINY) add(`crowd is-${spot.node.tone}`, disc(pixel(spot), 1));
  return (
    <g fontSize={1.72 * unit} className={props.page.scene.arrows.length > 8 ? 'busy' : undefined}>
      <Band view={view} />
      {sheet.strokes.map(({ curve, kind }, index) => {
        const [from, towards, to] = curve.map(pixel);
        const path = `M${point(from)}Q${point(towards)} ${point(to)}${kind === 'lost' ? cross(to, 6) : ''}`;
        return <path key={index} className={`stroke ${kind}`} d={path} markerEnd={HEADS[kind]} />;
      })}
      {[...paths].map(([name, path]) => (
        <path key={name} className={name} d={path} />
      ))}
      {spots.map(
        (spot, index) =>
          spot.size >= TINY &&
          spot.node.process === undefined && (
            <Shape key={index} mark={spot.node} at={pixel(spot)} r={spot.size * unit} />
          ),
      )}
      {spots.map(
        (spot) =>
          spot.size >= TINY &&
          spot.node.process !== undefined && (
            <Process key={spot.node.process} {...props} spot={spot} address={spot.node.process} />
          ),
      )}
      {/* In a crowd, neighbours would cover them. The order above is that of the arrow keys. */}
      {spots.length > 32 &&
        spots.map(
          (spot, index) =>
            spot.node.weight >= 2 &&
            findChoice(props.page, spot.node.process) === undefined && (
              <g key={index} className={`is-${spot.node.tone}`} pointerEvents="none">
                <Shape mark={spot.node} at={pixel(spot)} r={spot.size * unit} />
              </g>
            ),
        )}
      {sheet.texts.filter(isInSight).map((text, index) => (
        <text
          key={index}
          className={text.isLabel ? 'words label' : 'words'}
          {...pixel(text)}
          textAnchor={ANCHORS[2 * text.align]}
        >
          <StyledText words={text.words} as="tspan" />
        </text>
      ))}
    </g>
  );
}

/** The ring, with a tick at 0. The piece that holds the sought key is amber: the peer at its end keeps the key. */
function Band({ view: { sheet, unit, pixel } }: Pick<PictureProps, 'view'>) {
  if (sheet.ring === null) return null;
  const [{ x, y }, radius] = [pixel(sheet.ring), sheet.ring.radius * unit];
  const marks = sheet.nodes.map(({ node: mark }) => mark);
  const key = marks.find(({ process, isNamed }) => process === undefined && isNamed)?.at;
  const live = marks
    .filter(({ process, state }) => process !== undefined && !['stopped', 'gone', 'new'].includes(state))
    .map(({ at }) => at);
  const from = live.findLast((at) => at < (key ?? 0)) ?? live[live.length - 1] - 1;
  const to = live.find((at) => at >= (key ?? 0)) ?? live[0] + 1;
  const place = (turn: number) => point({ x: x + radius * heading(turn).x, y: y + radius * heading(turn).y });
  return (
    <>
      <circle className="band" cx={x} cy={y} r={radius} />
      {key !== undefined && live.length > 1 && (
        <path
          className="band sought"
          d={`M${place(from)}A${radius},${radius} 0 ${Number(to - from > 0.5)} 1 ${place(to)}`}
        />
      )}
      <path className="tick" d={`M${place(0)}v-12`} />
    </>
  );
}

function Process({
  page,
  view,
  spot,
  address,
  onSelect,
}: PictureProps & { readonly spot: PlacedNode; readonly address: number }) {
  const { node: mark } = spot;
  const [at, r] = [view.pixel(spot), spot.size * view.unit];
  const choice = findChoice(page, address);
  const around = { cx: at.x, cy: at.y, r: Math.max(12, (mark.shape === 'square' ? 1.25 * r : r) + 4) };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button cannot stand in a drawing
    <g
      role="button"
      tabIndex={-1}
      aria-label={`${choice === undefined ? '' : `${choice.letter}: `}${page.peers[address].name}, ${tRun(mark.word)}`}
      className={`peer is-${mark.tone}${page.selected === address ? ' chosen' : ''}`}
      data-address={address}
      onClick={() => onSelect(address)}
      onKeyDown={({ key }) => key === 'Enter' && onSelect(address)}
    >
      <circle className="hit" {...around} />
      <Shape mark={mark} at={at} r={r} />
      {mark.waits !== undefined && (
        <circle className="waits" {...around} pathLength={1} strokeDasharray={`${mark.waits} 1`} />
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
