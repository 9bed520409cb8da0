/** The lines and paragraphs of a note. Teachers write small tables and pseudo-code, so their layout is kept. */

const TAB_COLUMNS = 4;
/** An author who wraps prose in the file fills at least this many columns. */
const MIN_WRAPPED_COLUMNS = 60;
/** Indentation, or the gap between two columns of a table. Some authors put two spaces after a sentence. */
const LAYOUT = /^ |[^.!?] {2}| \| /;
const LIST_ITEM = /^([-*•]|\d{1,2}[.):]) /;

/** The lines of a note with their indentation. Tabs become spaces, so that both UIs align them alike. */
export function splitLines(note: string): readonly string[] {
  const text = note.replace(/^\s*\n/, '').trimEnd();
  return text === '' ? [] : text.split('\n').map((line) => expandTabs(line).trimEnd());
}

function expandTabs(line: string): string {
  return line.split('\t').reduce((left, right) => left + ' '.repeat(TAB_COLUMNS - (left.length % TAB_COLUMNS)) + right);
}

/** The paragraphs of a lesson's note, which empty lines separate. Only the lines of wrapped prose are joined. */
export function splitParagraphs(note: string): readonly string[] {
  const lines = splitLines(note);
  const text = lines.map((line, row) => line + (isWrapped(line, lines[row + 1] ?? '') ? ' ' : '\n')).join('');
  return text === '' ? [] : text.trimEnd().split(/\n{2,}/);
}

/** Whether a line is indented, or has columns. It then needs a font of fixed width. */
export const hasLayout = (line: string): boolean => LAYOUT.test(line);

function isWrapped(line: string, next: string): boolean {
  if (line.length < MIN_WRAPPED_COLUMNS || line.endsWith(':') || next === '') return false;
  return !LAYOUT.test(line) && !LAYOUT.test(next) && !LIST_ITEM.test(next);
}
