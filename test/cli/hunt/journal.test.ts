import fs, { mkdtempSync, readFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createJournal, resumeJournal } from '../../../cli/hunt/journal.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, messageOf, replace } from '../../support/cli/outside.ts';

const root = temporaryFolder();
const newEnv = () => ({ PEERSCOPE_COMMAND: 'ps', INIT_CWD: mkdtempSync(join(root, 'hunt-')) });

test('a journal of other runs names what differs, if that is short', () => {
  const env = newEnv();
  createJournal('out', { a: 'x'.repeat(48), b: 'x'.repeat(48) }, env);
  const head = { a: 'y'.repeat(48), b: 'y'.repeat(49), c: 1 };
  expect(
    messageOf(() => resumeJournal('out', head, env))
      ?.split('\n')
      .slice(1, -1),
  ).toEqual([
    `  a: found "${'x'.repeat(48)}", expected "${head.a}"`,
    '  b: it has changed',
    '  c: found nothing, expected 1',
  ]);
});

test('a folder in which no journal can be written or seen is told', () => {
  const env = newEnv();
  createJournal('out', { a: 1 }, env);
  createJournal('out', { a: 2 }, env);
  replace(fs, 'statSync', () => failing('EACCES'));
  expect(messageOf(() => resumeJournal('out', {}, env))).toMatch(/^out: there is no journal to resume\n/);
  expect(messageOf(() => createJournal('out', {}, env))).toBe('out: nothing can be written there: permission denied');
});

test('a journal begins with its format and the version that wrote it', () => {
  const { file } = createJournal(join(root, 'head'), { command: 'hunt' }, {}).journal;
  expect(readFileSync(file, 'utf8')).toBe(
    `{"type":"journal","format":1,"engine":"${packageJson.version}","command":"hunt"}\n`,
  );
});

const folder = temporaryFolder();

test('the newest journal of the same runs is resumed', () => {
  const journals = [1, 2, 3].map((entry) => {
    const { journal } = createJournal(folder, { runs: entry < 3 ? 'same' : 'others' }, {});
    journal.append(entry as never);
    return journal.file;
  });
  for (const [index, time] of [3000, 1000, 2000].entries()) utimesSync(journals[index], time, time);
  expect(resumeJournal(folder, { runs: 'same' }, {})).toMatchObject({ journal: { file: journals[0] }, earlier: [1] });
  expect(() => resumeJournal(folder, { runs: 'none' }, {})).toThrow(
    `${journals[0]}: cannot be resumed, because it has other runs\n  runs: found "same", expected "none"\n  hint: `,
  );
  expect(() => resumeJournal(folder, { runs: 'x'.repeat(100) }, {})).toThrow('\n  runs: it has changed\n');
});
