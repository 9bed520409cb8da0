import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from './outside.ts';

export type Files = Readonly<Record<string, string>>;

/** @returns the path of the first file. A text alone is `main.js`. */
export function writeProgram(root: string, source: string | Files): string {
  const files = typeof source === 'string' ? { 'main.js': source } : source;
  const folder = mkdtempSync(join(root, 'program-'));
  writeFiles(folder, files);
  return join(folder, Object.keys(files)[0]);
}
