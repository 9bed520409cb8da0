// The extensions' two loaders get the same forms as the command's own, and the stored runs of 0.15.0.

import { join } from 'node:path';
import { format } from 'node:util';
import { expect, test } from 'vitest';
import { bundleOwnSystems } from '../../extensions/web/page/own-script.ts';
import { runProgram } from '../extensions/hosted/javascript/harness.ts';
import { ERROR } from '../loader/typescript/forms.ts';
import { testForms, writeForms } from '../loader/typescript/test-forms.ts';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';

const mains = writeForms(temporaryFolder());

testForms('hosted', mains, async (main) => {
  const { lines, exit } = runProgram(main);
  return exit?.kind === 'crash' ? ERROR : lines.join('\n');
});

testForms('page', mains, async (main) => {
  const lines: string[] = [];
  const script = new Function('$peerscope', 'console', await bundleOwnSystems(main));
  const log = (...values: unknown[]) => lines.push(format(...values));
  await new Promise((add, fail) => script({ modules: {}, add, load: (run) => run().catch(fail) }, { log }));
  return lines.join('\n');
});

test('a recording of 0.15.0 replays with unchanged hosted code that has compiled files beside its sources', async () => {
  const args = ['replay', 'old.recording', '--systems', 'system.ts', '--no-tui'];
  const stored = join(import.meta.dirname, 'testdata/compiled-beside-source');
  const { code, out, err } = await simProcess(args, undefined, '', stored);
  expect(code, out + err).toBe(0);
  expect(out + err).not.toMatch(/has\s+changed/);
});

test('the runs of a study of 0.15.0 are repeated with unchanged code', async () => {
  const args = ['verify', 'old-study', '--sample', '1', '--systems', 'system.ts'];
  const { code, out, err } = await simProcess(
    args,
    undefined,
    '',
    join(import.meta.dirname, '../loader/typescript/testdata/lost-values'),
  );
  expect(code, out + err).toBe(0);
});
