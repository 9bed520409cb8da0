/** One ordinary mistake at a time, in each part of a small system. */
import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, z } from '../../../../lib/protocol.ts';
import { chord } from '../../../../lib/systems.ts';
import { listSystemMistakes } from '../../../../sim/contract/boundary/run.ts';
import { planOf, Simulation } from '../../../../sim/index.ts';
import { createParts, planFor, play, withMistake } from './pingers.ts';

const OWN_LINE = /(system\.long\.test|pingers)\.ts:\d+/;
const LENIENT = 'strict: false';

const throws = () => () => {
  throw new RangeError('lost');
};
const isAsync =
  (valid) =>
  async (...args) =>
    valid(...args);
const gives = (value) => () => () => value;
const is = (value) => () => value;

function listHooks(part: object, prefix = ''): string[] {
  return Object.entries(part).flatMap(([key, value]) => {
    if (typeof value === 'function') return prefix + key;
    return value?.constructor === Object && key !== 'roles' ? listHooks(value, `${prefix}${key}.`) : [];
  });
}

const valid = play(defineSystem(createParts()));

test('the valid system has no mistake, and its plans have the system itself', () => {
  expect(valid).toMatchObject({ mistakes: [], report: { breakdown: null } });
  const system = defineSystem(createParts());
  expect(planFor(system).system).toBe(system);
});

test('a faulty part of a copy is no mistake of the original, or of another copy', () => {
  const original = defineSystem(createParts());
  const [untitled, numbered] = [null, 5].map((value) => ({ ...original, title: [value] }));
  expect(play(untitled).mistakes).toEqual([expect.stringMatching(/^title is \[null\]/)]);
  expect(play(numbered).mistakes).toEqual([expect.stringMatching(/^title is \[5\]/)]);
  expect(play(original).mistakes).toEqual([]);
});

const ONLY_SHOWS = /^(warnings|metrics|describe|judge\.stretch)|timeLimit|whyUntested/;
const hooks = listHooks(createParts()).filter((path) => !['configure', 'scene'].includes(path));

describe('a function that throws is named with its line', () => {
  test.each(hooks.filter((path) => !ONLY_SHOWS.test(path)))('%s ends the run', (path) => {
    const { breakdown } = play(withMistake(path, throws)).report;
    expect(breakdown).toMatchObject({ rule: 'no exception', message: `${path} threw: lost` });
    expect(breakdown.stack[0]).toMatch(/system\.long\.test\.ts:\d+/);
  });

  test.each(hooks.filter((path) => ONLY_SHOWS.test(path)))('%s costs only one warning', (path) => {
    const { report, mistakes } = play(withMistake(path, throws));
    expect(mistakes).toEqual([expect.stringMatching(/ threw: lost \(.*system\.long\.test\.ts:\d+/)]);
    expect(mistakes[0].startsWith(path)).toBe(true);
    expect(report.run).toMatchObject({ ending: 'complete', events: valid.report.run.events });
    expect(report.violations).toHaveLength(1);
  });

  test.each([throws, isAsync])('configure makes the scenario invalid: %#', (change) => {
    expect(() => planFor(withMistake('configure', change))).toThrow(/configure (threw|returned).*\.ts:\d+/s);
  });
});

test.each(hooks)('%s is named if it is async', (path) => {
  const { report, mistakes } = play(withMistake(path, isAsync));
  const texts = [...mistakes, `${report.breakdown?.message} ${report.breakdown?.stack}`];
  expect(texts.find((text) => text.startsWith(`${path} returned a promise, expected `))).toMatch(OWN_LINE);
});

test.each([
  ['membership.populate', undefined, 'returned undefined, expected a list of processes'],
  ['membership.populate', [null], 'returned null for [0], expected a process'],
  ['membership.scale', { leave: ['peer-2'] }, 'returned "peer-2" for leave[0], expected the address of a process'],
  ['operations.check.make', { kind: Symbol('check') }, 'returned Symbol(check) for kind, expected a string'],
  ['judge.verdict', 'correct', 'returned "correct", expected a judgement'],
  ['properties.sane.check', 3, 'returned 3, expected null, a string, or an object with a message'],
])('%s cannot go on with %j', (path, value, text) => {
  const { breakdown } = play(withMistake(path, gives(value))).report;
  expect(breakdown).toMatchObject({ rule: 'valid results', message: expect.stringContaining(`${path} ${text}`) });
});

test.each([
  ['membership.join', gives(undefined), 'returned undefined'],
  ['operations.check.make', gives({ kind: 'check', key: Number.NaN }), 'returned NaN for key'],
  ['operations.check.make', gives(undefined), 'returned undefined'],
  ['judge.observe', gives(undefined), 'returned undefined'],
  ['judge.verdicts', is({ correct: { good: true }, wrong: {} }), 'judge.verdicts.wrong.good is undefined'],
  ['messages.hello.bytes', gives(-20_000), 'returned -20000'],
  ['messages.hello.bytes', is('1KB'), 'is "1KB"'],
  ['judge.verdict', is('correct'), 'judge.verdict is "correct", expected a function'],
  ['judge', ({ verdict, ...rest }) => ({ ...rest, verdcit: verdict }), 'expected it under the name verdict'],
  ['membership.mayFail', isAsync, 'returned a promise'],
])('%#: this %s would change the run, and so ends it unless strict is false', (path, change, text) => {
  const system = withMistake(path, change);
  const { breakdown } = play(system).report;
  expect(breakdown).toMatchObject({ rule: 'valid results', message: expect.stringContaining(text) });
  expect(breakdown.stack[0]).toMatch(OWN_LINE);
  const { report, mistakes } = play(system, LENIENT);
  expect([report.run.ending, mistakes]).toEqual(['complete', [expect.stringContaining(text)]]);
});

test.each([
  ['judge.verdict', gives({ verdict: 'correct', measures: { stretch: Number.NaN } }), 'NaN for measures.stretch'],
  ['properties.sane.check', gives({ message: 'bad', processes: [0, 99] }), 'returned 99 for processes[1]'],
  ['metrics.size.gauge', gives([1, 2]), 'returned [1, 2], expected a number'],
  ['metrics.ticks.perNode', gives(Infinity), 'expected a finite number'],
  ['metrics.seen.isHeadline', is(true), 'is true, expected a function'],
  ['gauges', gives({ other: 1 }), 'returned a value for "other"'],
  ['describe.answer', gives(['a']), 'returned ["a"]'],
  ['describe.state', gives(undefined), 'returned undefined'],
  ['warnings', gives([null]), 'returned null for [0]'],
  ['variants', is({}), 'expected at least one variant'],
  [
    'roles.peer',
    () => defineMachine({ start: () => ({ missed: 0 }), onOperation: (s) => s, onRestart() {} }),
    'roles.peer.onRestart',
  ],
  ['roles.peer', is({ start: () => ({ missed: 0 }) }), 'expected the result of defineMachine'],
  // These have an obvious meaning.
  ['membership.join', gives({ role: 'peer' }), null],
  ['membership.scale', gives({ leave: ['2'] }), null],
  ['membership.scale', gives({ leave: new Set([2]) }), null],
  ['operations.check.make', gives({ key: 1 }), null],
  ['operations.check.arguments', is({ key: z.int().optional() }), null],
  ['operations.check.issuable', gives(1), null],
  ['properties.sane', ({ check }) => check, null],
  ['properties.sane.timeLimit', is(1_000), null],
  ['metrics.size.gauge', gives('2.0'), null],
  ['metrics.size.unit', is(undefined), null],
  ['describe.answer', gives({ text: 3, table: { columns: ['key'], rows: [[3]] } }), null],
  ['describe.operation', gives(undefined), null],
  ['judge.observe', is(undefined), null],
  ['judge', ({ watches, ...rest }) => ({ ...rest, matches: watches, verdictOf: watches }), null],
])('%#: the run goes on with this %s', (path, change, warning) => {
  const { report, mistakes } = play(withMistake(path, change));
  expect(report.run.ending).toBe('complete');
  expect(mistakes).toEqual(warning === null ? [] : [expect.stringContaining(warning)]);
  for (const text of mistakes) expect(text).toMatch(OWN_LINE);
});

test('a Set from populate gives the same run as a list', () => {
  const asSet =
    (valid) =>
    (...args) =>
      new Set(valid(...args));
  const { simulation } = play(withMistake('membership.populate', asSet));
  expect(simulation.fingerprint).toBe(valid.simulation.fingerprint);
});

test('a metric that watches an unknown property has no value, and says why', () => {
  const system = withMistake('metrics.delay', is({ unit: 'us', description: '', watches: 'in tuoch' }));
  const { report } = play(system, '  - delay: { at most: 5s }');
  expect(report.run.ending).toBe('complete');
  expect(report.expectations.at(-1).result).toBe('undecided');
  expect(JSON.stringify(report.expectations.at(-1))).toContain('in tuoch');
});

test('a state that refers to itself can be printed in the report', () => {
  const withCycle = (state) => {
    const shown = { ...state, children: [] };
    shown.children.push({ parent: shown });
    return shown;
  };
  const { report } = play(withMistake('describe.state', is(withCycle)));
  expect(JSON.stringify(report.violations)).toContain('"children":[{"parent":"(circular)"}]');
});

test('a function that has returned is found by its first use of an argument', () => {
  const line = Number(/system\.long\.test\.ts:(\d+)/.exec(new Error().stack)[1]) + 1;
  const gauge = (sample) => [sample.world.size];
  expect(play(withMistake('metrics.size.gauge', is(gauge))).mistakes[0]).toContain(`system.long.test.ts:${line}:`);
});

test('the search for that line does not change the run, even if the function counts its calls', () => {
  let count = 0;
  const make = () => ({ kind: 'check', number: count++, key: Number.NaN });
  const { simulation, mistakes } = play(withMistake('operations.check.make', is(make)), LENIENT);
  const numbers = simulation.world.ended().map(({ operation }) => operation.number);
  expect(mistakes).toHaveLength(1);
  expect(numbers.slice(0, 3)).toEqual([0, 1, 2]);
});

test('a verdict that is a number counts as its text', () => {
  const judge = { verdict: () => ({ verdict: 1 }), verdicts: { 1: { good: true, description: '' } } };
  expect(play(withMistake('judge', is(judge))).simulation.world.ended()[0].judgement.verdict).toBe('1');
});

describe('a gauge that fails late', () => {
  const system = withMistake(
    'metrics.size.gauge',
    is(({ world }) => (world.nowUs > 9e6 ? throws()() : 1)),
  );

  test('leaves a bound on it undecided, and no other', () => {
    const results = play(system).report.expectations.map(({ subject, result }) => [subject, result]);
    expect(Object.fromEntries(results)).toMatchObject({ size: 'undecided', cost: 'passed' });
  });

  test('is no mistake of another run', () => {
    play(system);
    const short = new Simulation(planFor(system));
    short.runUntil(1e6);
    expect(listSystemMistakes(short.plan, short.world)).toEqual([]);
  });
});

test.each([
  ['metrics.size.gauge', throws],
  ['metrics.ticks.perNode', gives(null)],
  ['metrics.cost.perRequest.value', gives(Infinity)],
  ['describe.changes', throws],
])('a mistake in %s does not end the run', (path, change) => {
  expect(play(withMistake(path, change)).report.run.ending).toBe('complete');
});

test('with strict: false, an invalid size counts as the default', () => {
  const fingerprintWith = (change) => play(withMistake('messages.hello.bytes', change), LENIENT).simulation.fingerprint;
  expect(fingerprintWith(gives(-2_000))).toBe(fingerprintWith(gives(100)));
  expect(fingerprintWith(throws)).toBe(fingerprintWith(gives(100)));
});

test.each([
  ['judge', 'jugde'],
  ['membership', 'memberhsip'],
  ['configure', 'configur'],
  ['messages', 'message'],
  ['scene', 'scen'],
])('a system whose %s is named %s is refused', (name, misspelt) => {
  const { [name]: part, ...rest } = createParts();
  expect(() => defineSystem({ ...rest, [misspelt]: part })).toThrow(`no part "${misspelt}"; did you mean "${name}"?`);
});

test('a part that no system has is refused, also in a copy of a system', () => {
  const isLocalMessage = () => true;
  expect(() => defineSystem({ ...createParts(), isLocalMessage })).toThrow('a system has no part "isLocalMessage"');
  expect(() => planOf({ ...chord, isLocalMessage })).toThrow('a system has no part "isLocalMessage"');
});

test('a hook keeps its object, also one with private fields', () => {
  class Sane {
    readonly #text = 'is private';
    description = '';
    check() {
      return this.#text;
    }
  }
  const { report } = play(withMistake('properties.sane', is(new Sane())));
  expect(JSON.stringify(report.violations)).toContain('is private');
});

test('a built-in system is guarded only with strict, or with a part of the user', () => {
  expect(planOf(chord).system).toBe(chord);
  expect(planOf(chord, { strict: true }).system.warningLog).toBeDefined();
  const run = new Simulation(planOf({ ...chord, judge: { ...chord.judge, init: throws() } }));
  expect(run.contractViolation.message).toBe('judge.init threw: lost');
});

test('a function that spreads too many numbers is told what to use', () => {
  const spreads = is(() => Math.max(...new Array(1e6).fill(0)));
  expect(play(withMistake('metrics.seen.summary', spreads)).mistakes[0]).toContain('use reduce');
});

test.each([
  ['describeRecovery', throws],
  ['describeRecovery', gives(undefined)],
])('%#: a faulty %s claims no recovery', (path, change) => {
  const { simulation, mistakes } = play(withMistake(path, change), '', { recoveries: true });
  expect(simulation.recoveries.isKnown).toBe(false);
  expect(mistakes).toEqual([expect.stringContaining(path)]);
});
