/** Finds the module of the system that a test is about, so that the command can load it too. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { orNull } from '../../loader/process/errors.ts';
import { portableRelative } from '../../loader/process/paths.ts';

const readOrEmpty = (file: string) => orNull(() => readFileSync(file, 'utf8')) ?? '';

/** The file that the test imports, and that defines a system of this name; or null. It runs none of them. */
export function findSystemModule(testFile: string, name: string): string | null {
  const imports = readOrEmpty(testFile).matchAll(/\bfrom ['"](\.[^'"]+)['"]/g);
  const files = Array.from(imports, ([, path]) => portableRelative('.', join(dirname(testFile), path)));
  const defines = (text: string) =>
    /defineSystem|\bmodify\b/.test(text) && [`name: '${name}'`, `name: "${name}"`].some((line) => text.includes(line));
  return files.find((file) => defines(readOrEmpty(file))) ?? null;
}
