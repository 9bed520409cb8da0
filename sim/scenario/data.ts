/**
 * A scenario can name a file, such as a matrix of delays or a trace of sessions. Its content is
 * embedded under `data:`, because recordings, HTML files, studies and workers have only the
 * scenario's text.
 */
import { MAX_DATA_LENGTH, MAX_TEXT_LENGTH } from './bounds.ts';
import { describeValue, type Problems } from './problem.ts';
import type { Path } from './tree.ts';

/**
 * Adds the contents of files to the end of a scenario. All lines before them keep their numbers.
 */
export function withData(text: string, files: Readonly<Record<string, string>>): string {
  const entries = Object.entries(files).map(([name, content]) => {
    const lines = content.trimEnd().split(/\r?\n/);
    // The indentation indicator 2 preserves leading spaces in the first line.
    return `  ${JSON.stringify(name)}: |2\n${lines.map((line) => `    ${line}\n`).join('')}`;
  });
  return entries.length === 0 ? text : `${text.trimEnd()}\ndata:\n${entries.join('')}`;
}

/**
 * The content of a file that the scenario names at this path; null if it is missing, which is
 * reported.
 */
export function readDataFile(data: unknown, file: string, path: Path, problems: Problems): string | null {
  if (typeof data === 'object' && data !== null && Object.hasOwn(data, file)) {
    return String((data as Readonly<Record<string, unknown>>)[file]);
  }
  const hint = 'the path is relative to the scenario; a page in the browser reads no files';
  problems.value(path, describeValue(file), 'a file that exists, or its content in `data`', hint);
  return null;
}

/** Whether a text has more than the allowed length, before or after `data:`. */
export function isTooLong(text: string): boolean {
  if (text.length <= MAX_TEXT_LENGTH) return false;
  const data = text.search(/^data:/m);
  return data < 0 || data > MAX_TEXT_LENGTH || text.length - data > MAX_DATA_LENGTH;
}
