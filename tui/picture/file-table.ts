/** The table of a ring's files as lines of text. */
import {
  describeFile,
  describeHolders,
  divideFiles,
  listCopyRows,
  type ShownFile,
  type ShownFiles,
  summarizeFiles,
} from '../../player/scene/file-table.ts';
import { maxOf } from '../../sim/base/collections.ts';
import { type Line, muted, plain, spansWidth, strong, wrapSpans } from '../screen/spans.ts';
import type { Size } from '../screen/surface.ts';
import { clipAmong, pad, printable, widthOf } from '../screen/width.ts';
import { toSpans } from './glyphs.ts';

type NameOf = (process: number) => string;

/** The share of the width that the name of a file or a peer can have in a column. */
const NAME_SHARE = 0.35;
const HOLDERS = 'owner first';

/** Draws as many whole files as fit, and at least a part of the first one. */
export function drawFileTable(files: ShownFiles, nameOf: NameOf, { columns, rows }: Size): readonly Line[] {
  const { full, brief } = divideFiles(files);
  const summary = toSpans(summarizeFiles(files));
  const blocks = [...full.map((file) => drawInFull(file, nameOf, columns)), ...drawBriefly(brief, nameOf, columns)];
  const lines: Line[] = [];
  let shown = 0;
  while (shown < blocks.length && (shown === 0 || lines.length + blocks[shown].length < rows))
    lines.push(...blocks[shown++]);
  if (summary.length === 0) return lines;
  const listed = shown < files.count ? [muted(`; ${shown} shown`)] : [];
  return [...lines, spansWidth([...summary, ...listed]) <= columns ? [...summary, ...listed] : summary];
}

function drawInFull(file: ShownFile, nameOf: NameOf, columns: number): readonly Line[] {
  const [name, about] = [[strong(pad(printable(file.name), columns).trimEnd())], toSpans(describeFile(file))];
  const heading = [...name, plain('  '), ...about];
  const rows = listCopyRows(file, nameOf);
  const names = rows.map((row) => row.name);
  const width = measureNames(names, columns);
  const copies = rows.flatMap((row) => {
    const start = [plain(` ${pad(clipAmong(row.name, names, width), width)} `), muted(pad(row.role, 8))];
    return hang(start, toSpans(row.words), columns);
  });
  return [...(spansWidth(heading) <= columns ? [heading] : [name, about]), ...copies];
}

/** A block for each file. The first one begins with the headings. */
function drawBriefly(files: readonly ShownFile[], nameOf: NameOf, columns: number): readonly (readonly Line[])[] {
  const names = files.map(({ name }) => printable(name));
  const digits = Math.max(3, maxOf(files.map(({ key }) => String(key).length)));
  const width = Math.min(measureNames(['file', ...names], columns), columns - digits - HOLDERS.length - 3);
  const format = (name: string, key: string) => `${pad(name, width)} ${pad(key, digits, 'right')}  `;
  const headings = [muted(`${format('file', 'key')}${files[0]?.lacking === undefined ? HOLDERS : 'holders'}`)];
  return files.map((file, index) => {
    const start = [plain(format(clipAmong(names[index], names, width), String(file.key)))];
    return [...(index === 0 ? [headings] : []), ...hang(start, toSpans(describeHolders(file, nameOf)), columns)];
  });
}

const measureNames = (names: readonly string[], columns: number) =>
  Math.min(Math.floor(columns * NAME_SHARE), maxOf(names.map(widthOf)));

/** The words follow the start, and their further lines are indented by its width. */
function hang(start: Line, words: Line, columns: number): readonly Line[] {
  const indent = spansWidth(start);
  return wrapSpans(words, columns - indent).map((row, index) => [
    ...(index === 0 ? start : [plain(' '.repeat(indent))]),
    ...row,
  ]);
}
