import fs, { appendFileSync, mkdtempSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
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

describe('a journal', () => {
  test('returns its entries, without an incomplete last line, and can be continued', () => {
    const out = join(folder, 'journal');
    const head = { command: 'test', text: 'several\nlines' };
    const first = createJournal(out, head, {});
    for (const entry of [1, 2]) first.journal.append(entry as never);
    appendFileSync(join(out, 'journal.ndjson'), '{"torn');
    const second = resumeJournal(out, head, {});
    expect(second.earlier).toEqual([1, 2]);
    second.journal.append(3 as never);
    expect(resumeJournal(out, head, {}).earlier).toEqual([1, 2, 3]);
  });

  test('of another version is refused, with both versions', () => {
    const out = join(folder, 'version');
    const { file } = createJournal(out, {}, {}).journal;
    writeFileSync(file, readFileSync(file, 'utf8').replace(/"engine":"[^"]+"/, '"engine":"0.0.1"'));
    expect(() => resumeJournal(out, {}, {})).toThrow(/engine: found "0\.0\.1", expected "\d+\.\d+\.\d+"/);
  });

  test('of other code is refused, with both hashes', () => {
    const named = join(folder, 'code');
    createJournal(named, { code: 'aaa' }, {});
    expect(() => resumeJournal(named, { code: 'bbb' }, {})).toThrow('code: found "aaa", expected "bbb"');
  });

  test('with a damaged line in its middle is refused, with the line', () => {
    const out = join(folder, 'damaged');
    const { file } = createJournal(out, {}, {}).journal;
    appendFileSync(file, '1\n{"half\n3\n');
    expect(() => resumeJournal(out, {}, {})).toThrow(/journal\.ndjson:3: found a damaged line/);
  });
});
