/** The frame of a card, with its running timers. Its rows are texts of the layout. */
import type { PlacedCard } from '../../../../player/coordinates/scene-layout.ts';
import { tRun } from '../language/t.ts';
import { TimerRing } from './shapes.tsx';
import type { PictureView } from './viewport.ts';

export function CardFrame({ card, view: { pixel, unit } }: { readonly card: PlacedCard; readonly view: PictureView }) {
  const { width, height, tone } = card;
  const corner = { x: card.x - width / 2, y: card.y - height / 2 };
  const timers = card.timers.filter(({ timeLeft }) => timeLeft !== undefined);
  return (
    <g className="card-frame">
      <rect className={`is-${tone}`} {...pixel(corner)} width={width * unit} height={height * unit} rx={8} />
      {timers.map(({ word, timeLeft = 0 }, index) => {
        const at = pixel({ x: corner.x + 1.8 + ((width - 1) * index) / timers.length, y: corner.y + height - 2 });
        return (
          <g key={index}>
            <TimerRing at={at} r={0.6 * unit} timeLeft={timeLeft} />
            <text className="words" x={at.x + 1.3 * unit} y={at.y}>
              {tRun(word)}
            </text>
          </g>
        );
      })}
    </g>
  );
}
