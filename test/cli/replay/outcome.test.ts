import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sim } from '../../support/cli/fake-shell.ts';
import { systems } from '../../support/systems/greeters.ts';
import { copiedFolder } from '../transcript.ts';

const env = copiedFolder({});
const greeters = systems.get('greeters');

async function replayWith(changes: object) {
  await sim(['greet.yaml', '--record', 'a.recording', '--force'], { env });
  return sim(['replay', 'a.recording'], { env, systems: new Map([['greeters', { ...greeters, ...changes }]]) });
}

const metrics = { ...greeters.metrics, novel: { unit: '', description: 'A new metric.' } };

test.each([
  ['new', (old: object) => ({ ...old, novel: 1 }), /measures .*novel.*\n.*perRequest/],
  ['removed', () => undefined, /measures .*\n.*perRequest/],
])('if a replay differs because the system has a %s metric, the error names that cause', async (_, change, cause) => {
  const verdict = (...args: unknown[]) => {
    const judgement = greeters.judge.verdict(...args);
    return { ...judgement, measures: change(judgement.measures) };
  };
  const outcome = await replayWith({ metrics, judge: { ...greeters.judge, verdict } });
  expect(outcome).toMatchObject({ code: 3, err: expect.stringMatching(cause) });
});

test('a recording still replays after a `perRequest` metric is added to its system', async () => {
  const perRequest = { novel: { operations: ['greet'], value: () => 1 } };
  expect(await replayWith({ metrics, perRequest })).toMatchObject({ code: 0 });
});

test('the heading of a scenario without a title is its file name, in its own case', async () => {
  writeFileSync(join(env.INIT_CWD, 'untitled.yaml'), 'system: greeters\nduration: 1s\n');
  await sim(['untitled.yaml', '--record', 'r.json'], { env });
  expect((await sim(['replay', 'r.json', '--no-tui'], { env })).out).toMatch(/^untitled\.yaml\n/);
});

test('a replay prints the table of faults that the report of its run had', async () => {
  const scenario = 'system: greeters\nduration: 4s\nfaults: { at: 2s, crash: greeter-1 }\n';
  writeFileSync(join(env.INIT_CWD, 'crash.yaml'), scenario);
  const { out } = await sim(['crash.yaml', '--record', 'crash.recording'], { env });
  const [table] = /^Faults .*\n +crash greeter-1 +2s .*$/m.exec(out);
  expect((await sim(['replay', 'crash.recording', '--no-tui'], { env })).out).toContain(table);
});
