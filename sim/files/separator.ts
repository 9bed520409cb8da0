/** Finds what separates the cells of a table. */

/** If two are equally frequent, the earlier one wins. A space stands for any spaces and tabs. */
export const SEPARATORS = { tab: '\t', semicolon: ';', bar: '|', comma: ',', space: ' ' } as const;

export type Separator = (typeof SEPARATORS)[keyof typeof SEPARATORS];

const SAMPLE_LINES = 50;

/** @param lines without comments. */
export function detectSeparator(lines: readonly string[]): Separator {
  const sample = lines
    .filter((line) => line.trim() !== '')
    .slice(0, SAMPLE_LINES)
    .map((line) =>
      line.replace(/"[^"]*"|\{.*\}|(\{.*)/g, (_, unclosed) => unclosed ?? '_').replace(/([,;|])\s+/g, '$1'),
    );
  // Tabs at the ends of a line are empty cells, but only in a table that has tabs within lines.
  const hasTabs = sample.some((line) => line.trim().includes('\t'));
  const count = (mark: string) => sample.filter((line) => line.includes(mark)).length;
  const separates = (mark: string) => {
    const belowTitles = sample.length - sample.findIndex((line) => line.includes(mark));
    return count(mark) > 0 && (2 * count(mark) >= sample.length || (count(mark) > 1 && count(mark) === belowTitles));
  };
  const other = (['\t', ';', '|'] as const).filter((mark) => mark !== '\t' || hasTabs).find(separates);
  if (!separates(',')) return other ?? ' ';
  if (other === undefined) return hasDecimalCommas(sample) || sample.every(isRocketfuel) ? ' ' : ',';
  // A column of a CSV file may have lists with semicolons. Its header has none.
  return sample.filter((line) => /\D,|,\D/.test(line)).length > count(other) ? ',' : other;
}

/** `San+Jose,+CA12 Reno,+NV7 4`: the commas belong to the names, in which `+` stands for a space. */
const isRocketfuel = (line: string) => /^\S+ \S+ [\d.]+$/.test(line.trim()) && !/,(?!\+[a-z])/i.test(line);

/** `a b 10,5` has a decimal comma, and is separated by spaces. */
function hasDecimalCommas(sample: readonly string[]): boolean {
  const withCommas = sample.filter((line) => line.includes(',')).map((line) => line.trim().split(/\s+/));
  const decimal = withCommas.filter((words) => words.every((word) => /^(?:[^,]*|-?\d+,\d+[^,]*)$/.test(word)));
  return 2 * decimal.length > withCommas.length && decimal.some((words) => words.length > 1);
}
