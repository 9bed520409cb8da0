import { describe, expect, test } from 'vitest';
import { writeProgram } from '../../support/cli/write-program.ts';
import { ERROR, FORMS, type Loader } from './forms.ts';

/** Writes a project for each form. @returns the name and the first file of each. */
export const writeForms = (root: string) =>
  Object.entries(FORMS).map(([name, { files }]) => {
    const main = writeProgram(root, { ...files, 'package.json': files['package.json'] ?? '{}' });
    return [name, main] as const;
  });

/** A test for each form that the loader can take. @param run gives what a first file prints. */
export function testForms(
  loader: Loader,
  mains: ReturnType<typeof writeForms>,
  run: (main: string) => Promise<string>,
): void {
  describe(`the loader "${loader}"`, () => {
    test.each(mains.filter(([name]) => !FORMS[name].notIn?.includes(loader)))('%s', async (name, main) => {
      const { prints, differs } = FORMS[name];
      expect(await run(main).catch(() => ERROR)).toBe(differs?.[loader] ?? prints);
    });
  });
}
