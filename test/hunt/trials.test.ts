/** One run of a hunt: when it ends, what counts as a failure, and how a finding is written. */
import { describe, expect, test } from 'vitest';
import { counterexampleName, counterexampleYaml, HuntTally, onlyFailing } from '../../sim/hunt/counterexamples.ts';
import { engineBugFailure, type Failure, type NameSource, normalizeMessage } from '../../sim/hunt/failure.ts';
import { planFromRaw, runPlan, runScenario, ScenarioError, type ScenarioRunOptions } from '../../sim/hunt/run.ts';
import { createHuntBase, latencyRange } from '../../sim/hunt/swarm.ts';
import { validateFaultTemplates } from '../../sim/hunt/templates.ts';
import { checkTime, eventBudget, OutOfTime, runWithin, unlessOutOfTime } from '../../sim/hunt/time-limit.ts';
import { type Plan, SECOND, SetupError, Simulation } from '../../sim/index.ts';
import { plainOf } from '../support/cli/commands.ts';
import { inLine } from '../support/lines-of.ts';
import { loadText, SYSTEMS } from '../support/load-text.ts';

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
    const { failures, fingerprint: _, ...trial } = trialOf(`${keys}, expect: [ ${expected} ]`);
    return [`${keys}; ${expected}`, `  ${inLine(trial)}`, ...failures.map((failure) => `  ${inLine(failure)}`), ''];
  });
  await expect(lines.join('\n')).toMatchFileSnapshot('trials.txt');
});

describe('a trial', () => {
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

  test('runs to the very end, also if that is no multiple of its looks', () => {
    const plan = { ...planWith('seed: 1'), durationUs: 1_000_003 };
    const whole = new Simulation(plan);
    whole.run();
    expect(runPlan(plan, {})).toMatchObject({ us: 1_000_003, fingerprint: whole.fingerprint });
  });

  test('checks all rules only if it is strict', () => {
    const plan = planWith('seed: 1');
    const { greeter } = plan.system.roles;
    const handle = (state: { beats: number }) => Object.assign(state, { beats: 1 });
    const roles = { greeter: { ...greeter, machine: { ...greeter.machine, handle } } };
    const careless = { ...plan, system: { ...plan.system, roles } };
    expect([{}, { strict: true }].map((options) => runPlan(careless, options).failures.length)).toEqual([0, 1]);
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

describe('the time', () => {
  test('is asked for after each 1,000 events of the run', () => {
    const simulation = new Simulation(planWith('config: { beat: 10ms }'));
    const asked: unknown[] = [];
    const hasTime = (events?: number) => asked.push([simulation.events, events]) > 0;
    expect([runWithin(simulation, 40 * SECOND, 2_100, hasTime), simulation.events]).toEqual([2_100, 2_102]);
    expect(asked).toEqual([
      [1_000, 1_000],
      [2_000, 1_000],
    ]);
    expect(runWithin(simulation, 40 * SECOND, 0, hasTime)).toBe(0);
    expect(runWithin(simulation, simulation.nowUs - 1, 9, hasTime)).toBe(0);
    expect(() => checkTime(simulation, () => false)).not.toThrow();
  });

  test('of a budget ends with its last event, and a start counts as 1,000', () => {
    const hasTime = eventBudget(1_003);
    expect([hasTime(), hasTime(2), hasTime(1)]).toEqual([true, true, false]);
  });

  test('is the only reason for no result', () => {
    const throwing = (error: Error) => () => {
      throw error;
    };
    expect([unlessOutOfTime(() => 7), unlessOutOfTime(throwing(new OutOfTime()))]).toEqual([7, null]);
    expect(() => unlessOutOfTime(throwing(new Error('other')))).toThrow('other');
  });
});

test('an error of the engine is the same failure at any place of a run', () => {
  const run = new Simulation(planWith('seed: 1'));
  run.runUntil(SECOND);
  expect(engineBugFailure(new Error('greeter-1 has 3 ends (event 4, at 5 us, seed 6\n7)'), run)).toEqual({
    key: 'no defect: greeter has # ends',
    property: 'no defect',
    message: 'greeter-1 has 3 ends',
    text: 'nothing throws',
    ...{ us: SECOND, event: 4, sinceUs: SECOND, kind: 'safety' },
  });
});

describe('the kind of a message', () => {
  test.each([
    ['after 1.5s and 20ms', 'after #'],
    ['keys 1 2 3 are lost', 'keys # are lost'],
    ['a → a → a; a', 'a'],
    ['x1, x2, and x3 wait', '* wait'],
    ['x1 x2, x3 x4', '*'],
    ['it (one) is (two) late', 'it is late'],
    ['7 waits', '# waits'],
  ])('"%s" is "%s"', (message, kind) => {
    expect(normalizeMessage(message, null)).toBe(kind);
  });

  test('has no names from the first 2,000 operations', () => {
    const history = Array.from({ length: 2_001 }, (_, index) => ({
      operation: { kind: 'read', area: { 0: 'first', 1999: 'last', 2000: 'late' }[index] ?? '' },
    }));
    const names: NameSource = { world: { named: () => undefined }, history };
    expect(normalizeMessage('read first or last or late', names)).toBe('read * or * or late');
  });
});

describe('a finding', () => {
  const failureOf = (property: string, message = '') => ({ key: property, property, message }) as Failure;

  test('keeps the failure of its first seed, and findings of one seed are in the order of their keys', () => {
    const tally = new HuntTally();
    const add = (seed: number, keys: string, rest = {}) => {
      const failures = [...keys].map((key) => failureOf(key, `result ${tally.seeds}`));
      tally.add({ seed, failures, events: 10, cutShort: false, fingerprint: '', ...rest });
    };
    add(5, 'bcaz', { couldFail: false });
    add(5, 'b', { cutShort: true });
    add(4, 'z', { couldFail: true });
    const found = tally.counterexamples.map(({ key, failure, firstSeed, times }) => [
      key,
      failure.message,
      firstSeed,
      times,
    ]);
    expect(found).toEqual([
      ['z', 'result 2', 4, 2],
      ['a', 'result 0', 5, 1],
      ['b', 'result 0', 5, 2],
      ['c', 'result 0', 5, 1],
    ]);
    const { seeds, events, cutShort, couldFail, times } = tally;
    expect([seeds, events, cutShort, couldFail, times]).toEqual([3, 30, 1, 2, 6]);
  });

  test('has only the expectations of its property', () => {
    const scenario = { expect: [{ a: 'always' }, { b: 'never' }] };
    expect(onlyFailing(scenario, { property: 'b' })).toEqual({ expect: [{ b: 'never' }] });
    expect(onlyFailing(scenario, { property: 'c' })).toEqual(scenario);
    expect(onlyFailing(scenario, { property: 'no exception' })).toEqual({ ...scenario, strict: true });
  });

  test('has a name for any file system', () => {
    expect(counterexampleName({ name: 'My Ring' }, failureOf('no  "lost" key (2)'))).toBe('my-ring-no-lost-key-2');
  });

  test('has comments of at most 116 characters, and the first line of the message', () => {
    const head = (origin: string) =>
      counterexampleYaml({}, failureOf('p', 'one\ntwo'), origin).split('\n').slice(0, -2);
    const word = 'x'.repeat(114);
    expect(head(`${word} a`)).toEqual(['# Shows: p fails: one', `# ${word} a`, '# Expect: it fails.']);
    expect(head(`${word} ab  c`).slice(1, -1)).toEqual([`# ${word}`, '#   ab c']);
    expect(head(`${word}${word}`).slice(1, -1)).toEqual([`# ${word}${word}`]);
  });
});

test.each([
  ['hunt: {}', [], []],
  ['hunt: { faults: [ { up to: 2, crash: any }, { rate: 1/s, crash: any } ] }', [], []],
  ['hunt: { faults: [ { crash: any }, { crash: greeter-3 } ] }', [], ['hunt.faults.1.crash a.yaml']],
  ['hunt: { faults: [ { crash: greeter-3 } ], nodes: [ 1, 4 ] }', [], []],
  ['hunt: { faults: [ { crash: any } ], nodes: [ 1, 1001 ] }', [], []],
  ['hunt: { faults: [ { crash: any } ] }', ['hunt.faults=[ { crash: x } ]'], ['hunt.faults.0.crash --set hunt.faults']],
])('the mistakes in the faults of %s %j', (hunt, overrides, mistakes) => {
  const text = `system: greeters\nduration: 9s\n${hunt}\n`;
  const scenario = { ...plainOf(text), ...(overrides.length > 0 && { hunt: { faults: [{ crash: 'x' }] } }) };
  const base = createHuntBase(scenario, planFromRaw(scenario, SYSTEMS));
  const found = validateFaultTemplates(base, text, { file: 'a.yaml', systems: SYSTEMS, overrides });
  expect(found.map(({ path, file }) => `${path} ${file}`)).toEqual(mistakes);
});

test('regions decide all latencies, whatever `hunt:` says', () => {
  const settings = { latency: [1, 2] as [number, number] };
  expect([latencyRange({ regions: {} }, settings), latencyRange({}, settings)]).toEqual([null, [1, 2]]);
});
