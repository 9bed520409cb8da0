import { describe, expect, test } from 'vitest';
import { type Setting, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { countersWith, GAVE_UP, TWO_REQUESTS } from '../../support/systems/counters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { outputOf } from '../sessions.ts';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 10s\nexpect: [{ all are up: always }]\n';
const env = { INIT_CWD: temporaryFolder() };
writeFiles(env.INIT_CWD, {
  'few.yaml': FEW,
  'live.yaml': FEW.replace('}]', '}, { all are up: stable by 5s }]'),
  'two.yaml': `${TWO_REQUESTS}expect: { fine: always }\n`,
});

async function checked(line: string, setting: Setting = {}) {
  const { code, out } = await sim(['check', ...line.split(' '), '--json', '--quiet'], { env, ...setting });
  const result = JSON.parse(out);
  return { code, ...result, bounds: result.bounds.map(({ bound }: { readonly bound: string }) => bound) };
}

const withCheck = (check: Parameters<typeof countersWith>[0]) => ({
  systems: new Map([['counters', countersWith(check)]]),
});

const crashing = copiedFolder({ 'few.yaml': `${FEW}faults: [{ at: 4s, crash: greeter-1 }]\n` });
test('check', () => compareTranscript(`${import.meta.dirname}/testdata/check.txt`, { env: crashing }));

test('--depth is the number of moves on the longest path', async () => {
  const afterTwoMoves = withCheck((world) => world.ended().length < 2);
  expect(await checked('two.yaml --depth 1', afterTwoMoves)).toMatchObject({ code: 0, depth: 1, violation: null });
  expect(await checked('two.yaml --depth 2', afterTwoMoves)).toMatchObject({
    code: 1,
    depth: 2,
    violation: { path: { length: 2 } },
  });
});

test.each([
  ['few.yaml --states 2', /cut short.*--states/],
  ['live.yaml --rounds 0', /needs a clock/],
])('%s is undecided', async (line, reason) => {
  expect(await checked(line)).toMatchObject({ code: 1, result: 'undecided', reasons: [expect.stringMatching(reason)] });
});

test.each([
  ['two.yaml', 0],
  ['two.yaml --set script=[]', 1],
])('for a property of results, %s has the exit code %i', async (line, code) => {
  const systems = new Map([['counters', countersWith(() => null, { aboutAnswers: true })]]);
  expect((await checked(line, { systems })).code).toBe(code);
});

describe('a result names the bounds that left something out', () => {
  test.each([
    ['few.yaml --rounds 0', ['rounds', 'clock']],
    ['few.yaml', ['rounds', 'losses', 'duplicates', 'clock']],
    ['few.yaml --rounds 9 --losses 9 --duplicates 9 --depth 2', ['depth', 'clock']],
    ['few.yaml --rounds 0 --set script=[{"at":"1s","greet":{"node":0,"target":1}}]', ['rounds', 'timeouts', 'clock']],
  ])('%s', async (line, bounds) => {
    expect(await checked(line)).toMatchObject({ code: 0, bounds });
  });

  test('and no others', async () => {
    expect(
      await checked(
        'two.yaml --depth 2',
        withCheck(() => null),
      ),
    ).toMatchObject({ ending: 'covered', bounds: ['clock'] });
  });

  test('also a draw with too many values', async () => {
    const systems = customGreeters((state, ctx) => ({ ...state, drawn: ctx.random.int(1_000_000) }));
    expect((await checked('few.yaml --depth 1', { systems })).bounds).toContain('draws');
  });

  test('also a signal', async () => {
    const signal = { name: 'SIGTERM', afterTurns: 1 } as const;
    expect(await checked('few.yaml', { signal, tickMs: 1_000 })).toMatchObject({
      code: 143,
      ending: 'stopped',
      bounds: ['stopped', 'clock'],
    });
  });
});

describe('a check that gives up', () => {
  test.each(['always', 'never', 'violated'])('leaves "%s" undecided', async (requirement) => {
    const { code, out } = await sim(['check', 'two.yaml', '--set', `expect={ fine: ${requirement} }`], {
      env,
      ...withCheck(() => GAVE_UP),
    });
    expect(code).toBe(1);
    expect(out).toContain('undecided: the check of "fine" gave up: too much to do');
  });

  test('does not hide a violation in a later state', async () => {
    const late = withCheck((world) => world.ended().length < 2 && GAVE_UP);
    expect(await checked('two.yaml', late)).toMatchObject({ code: 1, ending: 'violated', depth: 2 });
  });
});

test('a violation that is found before a signal is handled still fails the command', async () => {
  const signal = { name: 'SIGINT', afterTurns: 1 } as const;
  expect((await checked('two.yaml', { signal, tickMs: 0, ...withCheck(() => false) })).code).toBe(1);
});

test('a handler that throws is a contract violation', async () => {
  const systems = customGreeters(() => {
    throw new Error('no beat');
  });
  const { code, err } = await sim(['check', 'few.yaml', '--quiet'], { env, systems });
  expect(code).toBe(1);
  expect(err).toMatch(/"no exception": greeter-0 threw on timer: no beat/);
});

test('a terminal shows the progress, with a finite rate even if no time has passed', async () => {
  const { err } = await sim(['check', 'few.yaml', '--depth', '2'], { env, isTerminal: true, tickMs: 0 });
  expect(err).toMatch(/depth 2, \d+ states, \d+ moves, [\d,]+ states\/s\n$/);
});

test('a counterexample has a wrapped message, numbered moves, and the beginning of each state', async () => {
  const message = 'it has beaten, '.repeat(6).concat('twice');
  const check = (world: { process(address: number): { state: { beats: number } } }) =>
    world.process(0).state.beats < 2 ? null : { message, processes: [0] };
  const systems = customGreeters(() => undefined, {
    describe: { state: () => 'x'.repeat(1_000) },
    properties: { 'all are up': { description: 'A test.', check } },
  });
  const output = await outputOf('check few.yaml --rounds 2 --quiet', { env, systems, isTerminal: true });
  expect(output.replace(/x{9,999}/, 'xxx')).toMatchInlineSnapshot(`
    "<heading>few.yaml: 6 states, 5 moves, depth 2: found a violation, with a shortest counterexample</>
    <bad>  all are up: it has beaten, it has beaten, it has beaten, it has beaten, it has</>
    <bad>  beaten, it has beaten, twice</>

    <heading>  2 moves from the state at 0us</>
        1. greeter-0: beat
        2. greeter-0: beat
    <dim>  Each process gets its timers in order, but check has no clock: a run may need</>
    <dim>  a pause or a slow message between two moves.</>

    <heading>  States after the last move</>
        greeter-0: xxx…
    [exit 1]"
  `);
});
