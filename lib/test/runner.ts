import { importExternal } from '../../platform/process/import-external.ts';
import { portableRelative } from '../../platform/process/paths.ts';

/** `test`, `test.only` or `test.skip` of Vitest or `node:test`. */
export type TestFunction = (
  name: string,
  options: { readonly timeout: number },
  body: (context: unknown) => Promise<void>,
) => unknown;

const runner = process.env.VITEST === undefined ? 'node:test' : 'vitest';
export const runnerTest = (await importExternal<{ test: TestFunction }>(runner)).test;

/** The test's file, from the current folder; null if the runner does not tell. */
export function findTestFile(context: unknown): string | null {
  const { task, filePath } = context as { task?: { file: { filepath: string } }; filePath?: string };
  // Node 20 does not tell, but runs each file as a program of its own.
  const file = task?.file.filepath ?? filePath ?? process.argv[1];
  return file === undefined ? null : portableRelative('.', file);
}
