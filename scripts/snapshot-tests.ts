import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const SNAPSHOT = /\.to\w+Snapshot\(/;
const RELATIVE_IMPORT = /(?<= from ')\.[^']+/g;

/** The test files in a folder that compare with a snapshot, themselves or in a helper that they import. */
export function listSnapshotTests(folder: string): readonly string[] {
  const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name))
    .map((name) => join(folder, name).replaceAll('\\', '/'))
    .map((file) => ({ file, text: readFileSync(file, 'utf8') }));
  const withSnapshot = new Set(sources.filter(({ text }) => SNAPSHOT.test(text)).map(({ file }) => file));
  return sources
    .filter(({ file, text }) => {
      const imported = (text.match(RELATIVE_IMPORT) ?? []).map((path) => posix.join(file, '..', path));
      return /\.test\.tsx?$/.test(file) && [file, ...imported].some((each) => withSnapshot.has(each));
    })
    .map(({ file }) => file);
}
