/** The close-up below a large ring: a row of boxes, with successor arrows above and predecessor arrows below. */
import {
  type CloseUp,
  dropEnd,
  listSentences,
  type Neighbour,
  type ShownPointer,
} from '../../../../player/scene/close-up.ts';
import { t, tRun } from '../language/t.ts';
import { translateRichText } from '../language/translate-state.ts';
import { StyledText } from './shapes.tsx';

/** In pixels, as all sizes here. The pane has this height, whatever it shows. */
export const CLOSE_UP_HEIGHT = 180;
/** A smaller stage has only the ring. */
const MIN_STAGE = { width: 400, height: 400 };
const BOX = { width: 84, height: 56, top: 28 };
const DRAWING_HEIGHT = BOX.height + 2 * BOX.top;
/** The width that each peer gets. */
const [MIN_PITCH, MAX_PITCH] = [124, 150];
/** `way` leads to the neighbour, and `out` away from the boxes. */
const SIDES = { successor: { way: 1, out: -1 }, predecessor: { way: -1, out: 1 } } as const;

export const hasRoomForPanes = ({ width, height }: typeof MIN_STAGE) =>
  width >= MIN_STAGE.width && height >= MIN_STAGE.height;

/** With as many peers as have room. */
export function fitCloseUp(closeUp: CloseUp, width: number): CloseUp {
  return closeUp.peers.length * MIN_PITCH <= width ? closeUp : fitCloseUp(dropEnd(closeUp), width);
}

interface CloseUpProps {
  readonly closeUp: CloseUp;
  readonly width: number;
  readonly onSelect: (address: number) => void;
}

export function CloseUpPane({ closeUp, width, onSelect }: CloseUpProps) {
  const { caption, peers } = closeUp;
  const pitch = Math.min(MAX_PITCH, width / peers.length);
  const findX = (index: number) => width / 2 + pitch * (index - (peers.length - 1) / 2);
  const hasPredecessors = peers.some(({ pointers }) => pointers.some(({ kind }) => kind === 'predecessor'));
  return (
    <section className="close-up" style={{ height: CLOSE_UP_HEIGHT }} aria-label={t('Close-up')}>
      <h2>
        <span>
          {t('Close-up')}: <StyledText words={translateRichText(caption)} />
        </span>
        <small>
          → {tRun('successor')}
          {hasPredecessors && ` ← ${tRun('predecessor')}`}
        </small>
      </h2>
      <svg width={width} height={DRAWING_HEIGHT} aria-hidden="true">
        {peers.map((peer, index) => (
          <Box key={peer.process} peer={peer} x={findX(index)} pitch={pitch} onSelect={onSelect} />
        ))}
        {peers.flatMap(({ process, pointers }, index) =>
          pointers.map((pointer) => {
            const places = peers.findIndex((peer) => peer.process === pointer.to) - index;
            const hasTarget = places !== 0 && index + places >= 0;
            const isOutermost = peers[index + SIDES[pointer.kind].way] === undefined;
            if (!hasTarget && isOutermost && pointer.flaw === null) return null;
            const arrow = { pointer, pitch, x: findX(index), places: hasTarget ? places : 0 };
            return <Arrow key={`${process} ${pointer.kind}`} {...arrow} />;
          }),
        )}
      </svg>
      <p>
        {listSentences(closeUp).map((sentence, index) => (
          <span key={index}>
            <StyledText words={translateRichText(sentence)} />{' '}
          </span>
        ))}
      </p>
    </section>
  );
}

interface BoxProps extends Pick<CloseUpProps, 'onSelect'> {
  readonly peer: Neighbour;
  readonly x: number;
  readonly pitch: number;
}

function Box({ peer: { process, label, note, word, tone, followsKey }, x, pitch, onSelect }: BoxProps) {
  const [left, middle] = [x - BOX.width / 2, BOX.top + BOX.height / 2];
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard reaches the same peer on the ring
    <g className={`neighbour is-${tone}`} onClick={() => onSelect(process)}>
      <rect x={left} y={BOX.top} width={BOX.width} height={BOX.height} rx={8} />
      {[label, note, tRun(word)].map((text, row) => (
        <text key={row} className={['name', 'note', 'word'][row]} x={x} y={middle + 17 * (row - 1)}>
          {text}
        </text>
      ))}
      {followsKey && <path className="key" d={`M${x - pitch / 2},${middle - 6}l6,6l-6,6l-6,-6z`} />}
    </g>
  );
}

interface ArrowProps {
  readonly pointer: ShownPointer;
  /** The middle of the box that has the pointer. */
  readonly x: number;
  readonly pitch: number;
  /** How many boxes to the right it ends; 0 if it is not set, or leads out of the picture. */
  readonly places: number;
}

function Arrow({ pointer: { kind, to, tone }, x, pitch, places }: ArrowProps) {
  const { way, out } = SIDES[kind];
  const middle = BOX.top + BOX.height / 2;
  const [edgeX, y] = [x + (way * BOX.width) / 2, middle + 15 * out];
  const className = `pointer is-${tone}`;
  if (places === 0)
    return (
      <g className={className}>
        <path d={`M${edgeX},${y}h${8 * way}`} />
        <text x={edgeX + 14 * way} y={y}>
          {to === null ? '?' : '…'}
        </text>
      </g>
    );
  const [line, arrowhead] =
    places === way ? drawLine(edgeX, y, way * (pitch - BOX.width)) : drawBow(kind, x, places, pitch);
  return (
    <g className={className}>
      <path d={line} />
      <path className="arrowhead" d={arrowhead} />
    </g>
  );
}

const drawLine = (x: number, y: number, length: number) => [
  `M${x},${y}h${length}`,
  `M${x + length},${y}l${-9 * Math.sign(length)},-5v10z`,
];

/** An arrow that passes over other boxes. A longer one runs outside a shorter one. */
function drawBow(kind: ShownPointer['kind'], x: number, places: number, pitch: number) {
  const { way, out } = SIDES[kind];
  const [inset, height] = Math.abs(places) > 2 ? [6, 25] : [22, 18];
  const [y, endX] = [BOX.top + ((1 + out) * BOX.height) / 2, x + places * pitch - inset * way];
  return [`M${x + inset * way},${y}v${out * height}H${endX}V${y}`, `M${endX},${y}l-5,${9 * out}h10z`];
}
