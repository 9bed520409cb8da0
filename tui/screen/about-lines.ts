/** The description of a scenario as lines. The layout needs their number, to show all of them. */
import type { RunInfo } from '../../player/view/view-model.ts';
import { ACCENT, PLAIN, type Span } from './style.ts';
import { wrapWithin } from './width.ts';

export function aboutLines(
  { parts }: Pick<RunInfo, 'parts'>,
  panelColumns: number,
  rows = Infinity,
): readonly (readonly Span[])[] {
  let room = rows;
  return parts.flatMap(([name, text]) => {
    const lines = wrapWithin(`${name}: ${text}`, panelColumns - 1, room);
    room -= lines.length;
    return lines.map((line, row): Span[] => {
      const head = row === 0 ? name.length + 1 : 0;
      return [
        [line.slice(0, head), ACCENT],
        [line.slice(head), PLAIN],
      ];
    });
  });
}
