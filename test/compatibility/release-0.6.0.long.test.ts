/** The files of version 0.6.0 whose commands start threads or processes, or load a user's code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { hasPython } from '../extensions/support/languages.ts';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, RELEASES, serveSavedData } from './support.ts';

const folder = copyOfRelease('0.6.0', temporaryFolder());
const readJson = (file: string) => JSON.parse(readFileSync(join(folder, file), 'utf8'));
const run = (where: string, line: string) => simProcess(line.split(' '), undefined, '', join(folder, where));

test.each(Object.entries(readJson('expected.json')).filter(([, expected]) => expected.with))(
  '%s gives the same run under its version',
  async (path, { with: options, ...expected }) => {
    const [where, ...file] = path.split('/');
    const { code, out } = await run(where, `${file.join('/')} ${options} --set version=0.6.0 --json`);
    const { events, fingerprint } = JSON.parse(out).run;
    expect({ exit: code, events, fingerprint }).toEqual(expected);
  },
);

test('hosted code with sockets replays', async () => {
  expect(await run('sockets', 'replay echo.recording --systems system.ts')).toMatchObject({ code: 0 });
});

test.skipIf(!hasPython())('the result of a test in real time keeps its keys', async () => {
  const options = '--real-time --node-count 1 --time-limit 3 --rate 3 --json';
  const { out } = await run('maelstrom', `maelstrom test -w echo --bin echo.py ${options}`);
  expect(missingKeys(readJson('maelstrom/echo.result.json'), JSON.parse(out))).toEqual([]);
});

test('the explanation of a Maelstrom program keeps its keys', async () => {
  const { out } = await run(
    'maelstrom',
    'why out/txn-list-append-strictly-serializable-small.yaml --bin append.cjs --json',
  );
  expect(missingKeys(readJson('outputs/why.json'), JSON.parse(out))).toEqual([]);
});

test('the functions that find and explain bugs keep their keys and results', async () => {
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  await import(join(RELEASES, '0.6.0/program/explore.ts'));
  const [old, now] = [readJson('program/explore.json'), JSON.parse(print.mock.calls[0][0])];
  const listResults = (all) => Object.values(all).map((each) => [each.result, (each.counterexample ?? each).property]);
  expect(missingKeys(old, now)).toEqual([]);
  expect(listResults(now)).toEqual(listResults(old));
});

test('`serve` reads its saved data', async () => {
  expect(await serveSavedData('0.6.0', folder)).toEqual(['kept (ü).txt']);
});
