import fs, { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { incompleteLines } from '../../../cli/files/incomplete.ts';
import { Outputs, warnOfUnwritableFolder } from '../../../cli/files/outputs.ts';
import { inShell, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { messageOf, withShell, writeFiles } from '../../support/cli/outside.ts';
import { needs } from '../../support/needs.ts';
import { answering } from '../answering.ts';
import { testUnwritableOutputs } from './unwritable.ts';

const root = realpathSync(temporaryFolder());
let folder = '';
beforeEach(() => {
  folder = fs.mkdtempSync(join(root, 'disk-'));
  writeFiles(folder, { old: 'old' });
});
const at = (name: string) => join(folder, name);

describe('the place of an output', () => {
  test('may be a device twice, and an earlier file of the same kind', async () => {
    needs('a POSIX system');
    await withShell(async (shell) => {
      const outputs = new Outputs({}, shell);
      for (const kind of ['trace', 'table']) await outputs.reserve('--out', '/dev/null', kind);
      await outputs.reserve('--out', at('new'), 'recording');
      expect(outputs.resolve(at('new'), 'recording').holds).toBe('nothing');
      expect(messageOf(() => outputs.resolve(at('new'), 'trace'))).toBe(`${at('new')} is the recording of this run`);
    });
  });

  test.each([
    [' YES ', true],
    ['y', true],
    ['yeah', false],
    ['', false],
  ])('is replaced after the answer "%s": %s', async (answer, agrees) => {
    const { result } = await withShell((shell) =>
      new Outputs({}, answering(shell, [answer])).reserve('--out', at('old'), 'page').catch(() => null),
    );
    expect(result !== null).toBe(agrees);
  });
});

test('an incomplete file is told with the part that is good', () => {
  const file = { file: 'a.part', why: 'the disk is full', toReplace: null };
  const texts = [
    { ...file, reached: null },
    { ...file, reached: { seconds: 1.5 } },
    { ...file, reached: { event: 1200, us: 3_000_000 }, toReplace: 'a' },
  ].map((incomplete) => incompleteLines(incomplete).join(' '));
  expect(texts).toEqual([
    'a.part was not written: the disk is full.',
    'a.part is incomplete: the disk is full. It is valid for its first 1.5 s.',
    'a.part is incomplete: the disk is full. It is valid up to event 1,200, at 3s. a was not changed.',
  ]);
});

const RUN_OUTPUTS = ['trace', 'record', 'junit', 'histogram', 'requests', 'gauges'].map((name) => `run --${name}`);
testUnwritableOutputs([...RUN_OUTPUTS, 'shrink --out'], sim);

test.each([
  ['new/folder', false],
  ['old/folder', true],
])('the folder %s for failures gets a warning: %s', async (path, isWarned) => {
  const { err } = await inShell(async (shell) => warnOfUnwritableFolder('--out', at(path), shell));
  expect(err.includes('cannot be written')).toBe(isWarned);
});
