/** What version 0.5.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, parseCsv, runIn } from './support.ts';

const folder = copyOfRelease('0.5.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (line: string) => runIn(folder, ...line.split(' '));
const list = (name: string, pattern: RegExp) =>
  readdirSync(join(folder, name)).flatMap((file) => (pattern.test(file) ? `${name}/${file}` : []));

describe('a scenario', () => {
  const builtIn = Object.entries(JSON.parse(read('expected.json'))).filter(([, expected]) => !expected.with);
  const pin = (file: string) => (parse(read(file)).version === undefined ? ' --set version=0.5.0' : '');

  test.each(builtIn)('%s gives the same run under its version', async (file, expected) => {
    const { code, out } = await run(`${file} --json${pin(file)}`);
    const { events, fingerprint } = JSON.parse(out).run;
    expect({ exit: code, events, fingerprint }).toEqual(expected);
  });

  test.each(builtIn)("%s has the same exit code with today's corrections", async (file, { exit }) => {
    expect((await run(`${file} --quiet`)).code).toBe(exit);
  });

  test.each(list('hunt/out', /\.yaml$/))('%s still fails the property in its name', async (file) => {
    const { expectations } = JSON.parse((await run(`${file} --json${pin(file)}`)).out);
    const subject = file.replace(/^.*supernode-|\.yaml$/g, '').replaceAll('-', ' ');
    expect(expectations).toContainEqual(expect.objectContaining({ subject, result: 'failed' }));
  });
});

test.each([
  ...['recordings', 'live', 'maelstrom'].flatMap((name) => list(name, /\.(recording|html)$/)),
  'lesson/lesson.recording',
])('%s replays', async (file) => {
  expect(await run(`replay ${file}`)).toMatchObject({ code: 0 });
});

test('a lesson is made from its draft', async () => {
  expect(await runIn(join(folder, 'lesson'), 'replay', '--rewrite', 'draft.recording')).toMatchObject({ code: 0 });
  expect(parse(read('lesson/draft.recording')).ended.fingerprint).toBe('30f6a7dc35b4e17b');
});

test('submissions get the same grades', async () => {
  const { out } = await run('replay submissions --json --grades grades.csv');
  expect(missingKeys(JSON.parse(read('outputs/grades.json')), JSON.parse(out))).toEqual([]);
  expect(parseCsv(read('grades.csv'))).toMatchObject(parseCsv(read('outputs/grades.csv')));
});

test('an explanation keeps its keys', async () => {
  const { out } = await run('why scenarios/overlapping.yaml --json');
  expect(missingKeys(JSON.parse(read('outputs/why.json')), JSON.parse(out))).toEqual([]);
});
