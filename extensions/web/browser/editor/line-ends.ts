/**
 * CodeMirror and the loader know only LF. The editor also keeps the text as its file has it, with the
 * byte order mark and the end of each line, so that saving changes only the lines that were edited.
 */
import type { ChangeSet, Text } from '@codemirror/state';

const LINE_END = /\r\n?|\n/g;
const BYTE_ORDER_MARK = /^\ufeff?/;

export const toPlainText = (written: string): string => written.replace(BYTE_ORDER_MARK, '').replace(LINE_END, '\n');

/** A new line ends like the line that it was split from. @param before the plain text of `written`. */
export function applyChanges(written: string, before: Text, changes: ChangeSet): string {
  const ends: string[] = written.match(LINE_END) ?? [];
  const lastEnd = ends.at(-1) ?? '\n';
  const after = changes.apply(before);
  changes.iterChanges((from, to, fromAfter, _, inserted) => {
    const index = after.lineAt(fromAfter).number - 1;
    const removed = before.lineAt(to).number - before.lineAt(from).number;
    ends.splice(index, removed, ...Array<string>(inserted.lines - 1).fill(ends[index] ?? lastEnd));
  });
  const lines = after.toJSON().map((line, index) => line + (ends[index] ?? ''));
  return BYTE_ORDER_MARK.exec(written)?.[0] + lines.join('');
}
