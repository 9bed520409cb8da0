/** The frame of a card, with its running timers. Its rows are texts of the layout. */
import type { PlacedCard } from '../../../../player/coordinates/scene-layout.ts';
import { clipText, plainText } from '../../../../player/wording/rich-text.ts';
import { tRun } from '../language/t.ts';
import { TimerRing } from './shapes.tsx';
import type { PictureView } from './viewport.ts';

export function CardFrame({
  card,
  view: { pixel, unit, layout },
}: {
  readonly card: PlacedCard;
  readonly view: PictureView;
}) {
  const { width, height, tone } = card;
  const corner = { x: card.x - width / 2, y: card.y - height / 2 };
  const timers = card.timers.filter(({ timeLeft }) => timeLeft !== undefined);
  const pitch = (width - 1) / timers.length;
  const shorten = (word: string) => plainText(clipText([tRun(word)], layout.countLetters(pitch - 2.2)));
  return (
    <g className="card-frame">
      <rect className={`is-${tone}`} {...pixel(corner)} width={width * unit} height={height * unit} rx={8} />
      {timers.map(({ word, timeLeft = 0 }, index) => {
        const at = pixel({ x: corner.x + 1.8 + pitch * index, y: corner.y + height - 2 });
        return (
          <g key={index}>
            <TimerRing at={at} r={0.6 * unit} timeLeft={timeLeft} />
            <text className="words" x={at.x + 1.3 * unit} y={at.y}>
              {shorten(word)}
            </text>
          </g>
        );
      })}
    </g>
  );
}
