import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import packageJson from '../../../../package.json' with { type: 'json' };
import { copiedFolder } from '../../../cli/transcript.ts';
import { systems } from '../../../cli/violating-system.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { writeCourse } from '../../../support/cli/small-course.ts';
import { outputOf, sim } from '../../support/shell.ts';

const env = copiedFolder({
  'few.yaml':
    'system: greeters\nnodes: 2\nduration: 3s\nfaults: [{ at: 1s, crash: greeter-1 }]\nexpect: [{ all are up: always }]\n',
});
const textOf = (name: string) => readFileSync(join(env.INIT_CWD, name), 'utf8');

/** The run in a page that the command has written. */
async function runIn(...args: readonly string[]): Promise<unknown> {
  const { code, err } = await sim(['page', ...args, '--out', 'a.html', '--force'], { env });
  expect(code).toBe(0);
  expect(err).toMatch(/^a\.html: \d\.\d MB; open it in a browser\n$/);
  return JSON.parse(/ id="run">(.*?)<\/script>/.exec(textOf('a.html'))?.[1] ?? '');
}

test('a page has all that its run needs, and opens where something goes wrong', async () => {
  const common = { format: 1, engine: packageJson.version, fingerprint: null };
  const scenario = { file: 'greet.yaml', text: textOf('greet.yaml') };
  const plain = { ...common, scenario, seed: null, overrides: [], recording: null };
  expect(await runIn('greet.yaml')).toEqual({ ...plain, event: 177 });
  expect(await runIn('greet.yaml', '--seed', '8', '--set', 'faults=[]', '--set', 'expect=[]')).toEqual({
    ...plain,
    ...{ seed: '8', overrides: ['faults=[]', 'expect=[]'], event: null },
  });
  await sim(['greet.yaml', '--quiet', '--record', 'a.recording'], { env });
  expect(await runIn('a.recording')).toEqual({ ...plain, seed: '7', recording: textOf('a.recording'), event: 0 });
  await sim(['page', 'a.recording', '--out', 'b.html', '--seed', '3'], { env });
  expect(textOf('b.html')).toContain('Not as recorded: seed=3');
});

test('a run that cannot start has nothing for a page to show', async () => {
  writeFiles(env.INIT_CWD, { 'broken.yaml': '{ system: breakers, variant: start, duration: 1s }' });
  const { code, err } = await sim(['page', 'broken.yaml', '--out', 'broken.html'], { env, systems });
  expect([code, err]).toEqual([2, expect.stringContaining('cannot start: n0 threw on start')]);
});

test('the page of a lesson opens at its first stop, and a page needs a folder', async () => {
  await writeCourse(env.INIT_CWD);
  const said = await outputOf('page lessons/first.recording --out first.html', { env });
  expect(said).toBe(
    `! first.html: ${(textOf('first.html').length / 1e6).toFixed(1)} MB; open it in a browser\n[exit 0]`,
  );
  expect(JSON.parse(/ id="run">(.*?)<\/script>/.exec(textOf('first.html'))?.[1] ?? '').event).toBeNull();
  expect(await outputOf('page lessons/first.recording --out c.html --set title=Other', { env })).toMatch(/\[exit 0\]$/);
  expect(JSON.parse(/ id="run">(.*?)<\/script>/.exec(textOf('c.html'))?.[1] ?? '').recording).toBeNull();
  expect(await outputOf('page few.yaml --out none/a.html', { env })).toBe(
    '! --out: none/a.html cannot be written: there is no such directory\n[exit 2]',
  );
});

test('each embedded file from outside the folder is named, also if the run does not use it', async () => {
  const scenario = `${textOf('few.yaml')}hunt: { vary: { network.matrix: [../far.csv, near.csv] } }\n`;
  writeFiles(env.INIT_CWD, { 'inbox/a.yaml': scenario, 'far.csv': '0\n', 'inbox/near.csv': '0\n' });
  const { err } = await sim(['page', 'inbox/a.yaml', '--out', 'data.html'], { env });
  expect(err.match(/\S+\.csv/g)).toEqual(['../far.csv']);
});

test.each([
  ['one', []],
  ['several', ['--vary', 'seed=1,2']],
])('after Ctrl-C, --page --force keeps the old file, and the page of %s takes the next name', async (name, options) => {
  writeFiles(env.INIT_CWD, { [`${name}.html`]: 'old' });
  const args = ['greet.yaml', '--set', 'duration=1000s', '--quiet', '--page', `${name}.html`, '--force', ...options];
  const { code, err } = await sim(args, { env, signal: { name: 'SIGINT', afterTurns: 3 }, tickMs: 30 });
  expect(code).toBe(130);
  expect(textOf(`${name}.html`)).toBe('old');
  expect(err).toContain(`The output is in ${name}-2.html.`);
  expect(textOf(`${name}-2.html`)).toContain('</html>');
});
