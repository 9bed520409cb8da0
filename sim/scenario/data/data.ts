/**
 * A scenario can name a file, such as a matrix of delays or a trace of sessions. Its content is
 * embedded under `data:`, because recordings, HTML files, studies and workers have only the
 * scenario's text.
 */
import { isMap, isNode } from 'yaml';
import { parseYaml } from '../syntax/document.ts';

/** Adds the contents of files to the end of a valid scenario. Its keys keep their line numbers. */
export function withData(text: string, files: Readonly<Record<string, string>>): string {
  // Tabs at the end are empty cells.
  const entries = Object.entries(files).map(([name, content]) => [name, content.replace(/(?<![ \r\n])[ \r\n]+$/, '')]);
  if (entries.length === 0) return text;
  const root = parseYaml(text).contents;
  const last = isMap(root) ? root.items.at(-1) : undefined;
  if (isMap(root) && root.flow && last !== undefined) {
    // The scenario is written as JSON. A comma or a comment may follow its last value.
    const end = [last.value, last.key].find(isNode)?.range?.[1];
    return `${text.slice(0, end)},\ndata: ${JSON.stringify(Object.fromEntries(entries))}${text.slice(end)}`;
  }
  const start = root?.range[0] ?? 0;
  const [indent] = /^ */.exec(text.slice(text.lastIndexOf('\n', start) + 1)) ?? [''];
  const blocks = entries.map(([name, content]) => {
    const lines = content.split(/\r?\n/).map((line) => `${indent}    ${line}\n`);
    // The indentation indicator 2 preserves leading spaces in the first line.
    return `${indent}  ${JSON.stringify(name)}: |2\n${lines.join('')}`;
  });
  const [document] = text.split(/^\.\.\.(?=\s|$)/m);
  return `${document.trimEnd()}\n${indent}data:\n${blocks.join('')}`;
}

/** The key in `data` that has the real path of a file outside the scenario's folder. */
export function outsideKey(file: string): string {
  return `${file} (outside)`;
}
