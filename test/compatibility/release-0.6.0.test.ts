/** What version 0.6.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { systems } from '../../protocols/registry.ts';
import { sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, parseCsv } from './support.ts';

const folder = copyOfRelease('0.6.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (line: string) => sim(line.split(' '), { systems, env: { INIT_CWD: folder, XDG_STATE_HOME: folder } });
const listRecordings = (name: string) =>
  readdirSync(join(folder, name)).flatMap((file) => (file.endsWith('.recording') ? `${name}/${file}` : []));

test.each(Object.entries(JSON.parse(read('expected.json'))).filter(([, expected]) => !expected.with))(
  '%s gives the same run under its version',
  async (file, expected) => {
    const { code, out } = await run(`${file} --json --set version=${parse(read(file)).version ?? '0.6.0'}`);
    const { events, fingerprint } = JSON.parse(out).run;
    expect({ exit: code, events, fingerprint }).toEqual(expected);
  },
);

test.each(['recordings', 'live', 'maelstrom/out', 'lesson'].flatMap(listRecordings))('%s replays', async (file) => {
  expect(await run(`replay ${file}`)).toMatchObject({ code: 0 });
});

test.each([
  ['killed', 36],
  ['torn', 28],
])('the %s live log is incomplete, and has %i events', async (name, events) => {
  const { out } = await run(`replay live/${name}.recording --json`);
  expect(JSON.parse(out)).toMatchObject({ incomplete: true, events });
});

test('saved progress has its typed answers', async () => {
  cpSync(join(folder, 'lesson/progress-lessons.json'), join(folder, 'peerscope/lessons.json'));
  await run('replay lesson/chord-homework.recording --submit work.recording --name A');
  const [{ answers }] = Object.values(JSON.parse(read('lesson/progress-lessons.json'))).slice(1);
  expect(parse(read('work.recording')).sheet.work.answers).toEqual(answers);
});

test('typed answers get the same grades', async () => {
  const { out } = await run('replay submissions --json --grades grades.csv');
  expect(missingKeys(JSON.parse(read('outputs/grades.json')), JSON.parse(out))).toEqual([]);
  expect(parseCsv(read('grades.csv'))).toMatchObject(parseCsv(read('outputs/grades.csv')));
});
