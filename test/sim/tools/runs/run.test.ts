/** One run of a hunt: when it ends, and what counts as a failure. */
import { describe, expect, test } from 'vitest';
import { type Plan, SetupError, Simulation, type World } from '../../../../sim/index.ts';
import { runPlan, runScenario, ScenarioError, type ScenarioRunOptions } from '../../../../sim/tools/runs/run.ts';
import { OutOfTime } from '../../../../sim/tools/runs/time-limit.ts';
import { inLine } from '../../../support/lines-of.ts';
import { loadText, SYSTEMS } from '../../../support/load-text.ts';

const planWith = (keys: string): Plan => loadText(`{ system: greeters, duration: 40s, nodes: 2, ${keys} }`).plan;
const trialOf = (keys: string, options: Omit<ScenarioRunOptions, 'systems'> = {}) => runPlan(planWith(keys), options);

const DOWN = 'faults: { at: 4500ms, crash: { nodes: greeter-1, restart: after 3s } }';
const GONE = 'faults: { at: 4500ms, crash: greeter-1 }';
const MILLION = 'greeter-0 has heard a million beats';

test('what each kind of expectation gives', async () => {
  const lines = [
    [DOWN, 'all are up: always'],
    [DOWN, 'all are up: always from 6s'],
    [DOWN, 'all are up: never'],
    [DOWN, 'all are up: sometimes'],
    [DOWN, 'all are up: violated'],
    [DOWN, 'all are up: violated for good'],
    [DOWN, 'all are up: stable by 6s'],
    [DOWN, 'all are up: stable by 9s'],
    [DOWN, 'all are up: stable by 6s, all are up: always'],
    [GONE, 'all are up: violated for good'],
    [GONE, 'all are up: stable by 6s'],
    [GONE, 'all are up: eventually within 2s of the last fault'],
    [GONE, 'all are up: always, greeter-0 has heard a beat: never'],
    [GONE, 'greeter-0 has heard a beat: stable by 500ms'],
    [GONE, `${MILLION}: always`],
    [GONE, `${MILLION}: violated`],
    [GONE, `${MILLION}: sometimes`],
    [GONE, `${MILLION}: eventually by 39s`],
    [GONE, `${MILLION}: eventually by 40s`],
    [GONE, `${MILLION}: stable within 2s of the last fault`],
    [GONE, 'greetings: { at least: 1 }'],
    [GONE, `${MILLION}: violated, all are up: always until 1s`],
    ['config: { breaksAtBeat: 2 }', 'all are up: always'],
  ].flatMap(([keys, expected]) => {
    const { failures, fingerprint: _, played: _played, ...trial } = trialOf(`${keys}, expect: [ ${expected} ]`);
    return [`${keys}; ${expected}`, `  ${inLine(trial)}`, ...failures.map((failure) => `  ${inLine(failure)}`), ''];
  });
  await expect(lines.join('\n')).toMatchFileSnapshot('testdata/expectations.txt');
});

describe('a run of the greeters', () => {
  test('is cut short as soon as it has used its events', () => {
    const { events } = trialOf('seed: 1');
    const upTo = (atMost: number) => {
      const trial = trialOf('seed: 1', { atMost });
      return [trial.events, trial.cutShort];
    };
    expect([1, 2, 3, events, events + 1].map(upTo)).toEqual([
      [2, true],
      [2, true],
      [3, true],
      [events, true],
      [events, false],
    ]);
  });

  test('ends at a violation, unless it is told to go on', () => {
    const keys = `${GONE}, expect: [ all are up: always ]`;
    expect(trialOf(keys).us).toBeLessThan(10_000_000);
    expect(trialOf(keys, { toTheEnd: true }).us).toBe(40_000_000);
  });

  test('that is cut short has no liveness failure', () => {
    const outcome = trialOf(`${GONE}, expect: [ all are up: stable by 40s ]`, { atMost: 50 });
    expect(outcome).toMatchObject({ cutShort: true, failures: [] });
  });

  test('could not fail if its deadline counts from a fault that never happens', () => {
    const keys = 'faults: { at: 1s, restart: greeter-1 }, expect: [ all are up: stable within 2s of the last fault ]';
    expect(trialOf(keys).couldFail).toBe(false);
  });

  test('runs to the very end, also if that is no multiple of its looks', () => {
    const plan = { ...planWith('seed: 1'), durationUs: 1_000_003 };
    const whole = new Simulation(plan);
    whole.run();
    expect(runPlan(plan, {})).toMatchObject({ us: 1_000_003, fingerprint: whole.fingerprint });
  });

  test('finds a mutation, unless the plan says strict: false', () => {
    const plan = planWith('seed: 1');
    const { greeter } = plan.system.roles;
    const handle = (state: { beats: number }) => Object.assign(state, { beats: 1 });
    const roles = { greeter: { ...greeter, machine: { ...greeter.machine, handle } } };
    const careless = { ...plan, system: { ...plan.system, roles } };
    expect([undefined, false].map((strict) => runPlan({ ...careless, strict }, {}).failures.length)).toEqual([1, 0]);
  });

  test('takes an error of the engine for a failure', () => {
    const plan = { ...planWith('seed: 1'), actions: null } as unknown as Plan;
    expect(runPlan(plan, {})).toEqual({
      failures: [expect.objectContaining({ property: 'no defect', text: 'nothing throws', us: 0, event: 0 })],
      ...{ events: 0, us: 0, fingerprint: '', cutShort: false, couldFail: true },
    });
  });

  test.each([null, { line: 3, column: 4 }])('takes a refusal of the system at %j for a mistake', (place) => {
    const plan = planWith('seed: 1');
    const populate = () => {
      throw Object.assign(new SetupError('no room'), { place });
    };
    const refusing = { ...plan, system: { ...plan.system, membership: { ...plan.system.membership, populate } } };
    const problem = { file: 'scenario', line: null, column: null, ...place, path: '', found: null, hint: null };
    const problems = [{ ...problem, expected: 'no room' }];
    expect(() => runPlan(refusing, {})).toThrow(expect.objectContaining({ name: 'ScenarioError', problems }));
  });

  test('names each mistake of a scenario on a line', () => {
    const run = () => runScenario({ system: 'greeters', duration: 'long', nodes: 'few' }, { systems: SYSTEMS });
    expect(run).toThrow(ScenarioError);
    expect(run).toThrow(/^duration: .*\nnodes: .*$/);
  });

  test('stops if there is no time', () => {
    expect(() => trialOf('config: { beat: 10ms }', { hasTime: () => false })).toThrow(OutOfTime);
  });
});

describe('a check that gives up', () => {
  /** It gives up from 6s on, and otherwise sees a crash. */
  function outcomeOf(keys: string) {
    const plan = planWith(`${keys}, expect: [ all are up: always ]`);
    const check = (world: World) =>
      world.nowUs >= 6e6 ? { message: 'over 9 steps', processes: [], gaveUp: true } : world.alive(1);
    const properties = { 'all are up': { description: 'For a test.', check } };
    return runPlan({ ...plan, system: { ...plan.system, properties } }, { toTheEnd: true });
  }

  test('leaves the run undecided, and is no failure', () => {
    expect(outcomeOf('seed: 1')).toMatchObject({
      failures: [],
      undecided: [{ property: 'all are up', message: 'over 9 steps' }],
    });
  });

  test('does not take back a violation that it has seen', () => {
    const { failures, undecided } = outcomeOf(GONE);
    expect(failures).toMatchObject([{ property: 'all are up', us: 4_500_000 }]);
    expect(undecided).toBeUndefined();
  });
});

test.each([
  ['all are up: always', false, false],
  ['all are up: always', true, true],
  ['beats heard: { max: { at least: 1 } }', false, true],
])('a run that expects "%s", with gauges: %s, takes samples: %s', (expectation, gauges, isSampled) => {
  let samples = -1;
  const inspect = ({ series }: Simulation) => {
    samples = series.timesUs.length;
  };
  trialOf(`expect: [ ${expectation} ]`, { gauges, inspect });
  expect(samples > 0).toBe(isSampled);
});
