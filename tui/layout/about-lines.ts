/** The description of a scenario as lines. The layout needs their number, to show all of them. */
import type { RunInfo } from '../../player/view-model/view-model.ts';
import { ACCENT, PLAIN, type Span } from '../screen/style.ts';
import { wrapSentences, wrapWithin } from '../screen/width.ts';

/** The header's title says what a scenario shows, so beside it the description begins with what to look at. */
export function listBesideTitle({ parts }: Pick<RunInfo, 'parts'>): Pick<RunInfo, 'parts'> {
  return { parts: parts.filter(([name]) => name !== 'Shows') };
}

/** If the rows are too few, it ends with a whole sentence. Only a first sentence that is too long is cut. */
export function aboutLines(
  { parts }: Pick<RunInfo, 'parts'>,
  panelColumns: number,
  rows = Infinity,
): readonly (readonly Span[])[] {
  const all: Span[][] = [];
  for (const [name, text] of parts) {
    const whole = `${name}: ${text}`;
    const { lines, isWhole } = wrapSentences(whole, panelColumns - 1, rows - all.length);
    const shown = lines.length + all.length === 0 ? wrapWithin(whole, panelColumns - 1, rows) : lines;
    for (const [row, line] of shown.entries()) {
      const head = row === 0 ? name.length + 1 : 0;
      all.push([
        [line.slice(0, head), ACCENT],
        [line.slice(head), PLAIN],
      ]);
    }
    if (!isWhole) break;
  }
  return all;
}
