import { describe, expect, test } from 'vitest';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { customGreeters } from '../custom-greeters.ts';
import { answerTo } from '../sessions.ts';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const env = { INIT_CWD: temporaryFolder() };
writeFiles(env.INIT_CWD, {
  'few.yaml': 'system: greeters\nnodes: 2\nduration: 10s\nexpect: [{ all are up: always }]\n',
});
const SEARCH = 'check few.yaml --depth 2 --rounds 2';

test('a signal stops the search, and the JSON says so', async () => {
  const signal = { name: 'SIGTERM', afterTurns: 1 } as const;
  const { code, out } = await sim([...SEARCH.split(' '), '--json', '--quiet'], { env, signal, tickMs: 1_000 });
  expect(code).toBe(143);
  expect(JSON.parse(out).ending).toBe('stopped');
});

test('a search that takes no time has a finite rate', async () => {
  const { err } = await sim(SEARCH.split(' '), { env, tickMs: 0 });
  expect(err).toMatch(/^depth 2, 22 states, 38 moves, [\d,]+ states\/s\n$/);
});

test('a terminal shows the progress after each slice, and keeps the last line', async () => {
  const setting = { env, isTerminal: true, tickMs: 100 };
  expect(await answerTo('check few.yaml --states 4', setting)).toMatchInlineSnapshot(`
    "<heading>few.yaml: 4 states, 3 moves, depth 1: the search reached the limit on states; --states sets it</>
    <good>  all are up: never violated</>
    ! <again>depth 0, 1 state, 0 moves, 2 states/s<again>depth 0, 2 states, 1 move, 2 states/s<again>depth 0, 3 states, 2 moves, 2 states/s<again>depth 1, 3 states, 2 moves, 1.5 states/s<again>depth 1, 3 states, 2 moves, 1.2 states/s<again>depth 1, 4 states, 3 moves, 1.4 states/s<again>depth 1, 4 states, 3 moves, 1.3 states/s
    [exit 0]"
  `);
});

test('a violation that is found before a signal is handled still fails the command', async () => {
  const crash = ['--set', 'faults=[{ at: 1s, crash: greeter-1 }]'];
  const signal = { name: 'SIGINT', afterTurns: 1 } as const;
  expect((await sim(['check', 'few.yaml', ...crash], { env, signal, tickMs: 0 })).code).toBe(1);
});

test('a path is numbered, and a long message goes on at its indentation', async () => {
  const message = 'it has beaten, '.repeat(6).concat('twice');
  const check = (world: { process(address: number): { state: { beats: number } } }) =>
    world.process(0).state.beats < 2 ? null : { message, processes: [0, 1] };
  const systems = customGreeters(() => undefined, { properties: { 'all are up': { description: 'A test.', check } } });
  expect(await answerTo(`${SEARCH} --quiet`, { env, systems, isTerminal: true })).toMatchInlineSnapshot(`
    "<heading>few.yaml: 6 states, 5 moves, depth 1: found a violation, with a shortest path</>
    <bad>  all are up: it has beaten, it has beaten, it has beaten, it has beaten, it has</>
    <bad>  beaten, it has beaten, twice</>

    <heading>  2 moves from the state at 0us</>
        1. greeter-0: beat
        2. greeter-0: beat

    <heading>  States after the last move</>
        greeter-0: {starts: 1, beats: 2, heard: 0}
        greeter-1: {starts: 1, beats: 0, heard: 0}
    [exit 1]"
  `);
});

test('all properties that held are named', async () => {
  const both = "--set 'expect=[{ all are up: always }, { greeter-0 has heard a beat: always }]'";
  expect(await answerTo(`check few.yaml ${both} --rounds 0 --after 2s --quiet`, { env })).toContain(
    '\n  all are up, greeter-0 has heard a beat: never violated\n',
  );
});

describe('with a crash', () => {
  const env = copiedFolder({
    'few.yaml': `system: greeters
nodes: 2
duration: 10s
faults: [{ at: 4s, crash: greeter-1 }]
expect: [{ all are up: always }]
`,
  });

  test('check', () => compareTranscript(`${import.meta.dirname}/testdata/check.txt`, { env }));
});
