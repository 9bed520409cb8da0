import { expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { runOnce } from '../../../support/sim/tools.ts';

function run(system: string, keys: string) {
  const { json } = runOnce(systems.get(system), `{ system: ${system}, variant: hardened, nodes: 3, ${keys} }`);
  return { ...json, value: (name: string) => json.values.find((each) => each.name === name) };
}

test.each([
  ['supernode', 'indexes accurate', 'faults: { at: 4s, crash: node-1 }'],
  ['superpeer', 'indexes accurate', 'faults: { at: 4s, crash: peer-1 }'],
  ['news', 'every area is served', 'faults: { at: 4s, crash: commission1 }'],
  ['gossip', 'all up to date', 'faults: { at: 4s, crash: { nodes: n1, restart: after 1s } }'],
])('in %s, the convergence time is the time that the report gives for "%s"', (system, property, faults) => {
  const { expectations, value } = run(
    system,
    `duration: 20s, ${faults}, expect: { ${property}: stable within 15s of the last fault },
    measure: { metrics: [convergence time, time until ${property}] }`,
  );
  const [{ measured }] = expectations;
  expect(measured).toBeGreaterThan(0);
  expect([value('convergence time').value, value(`time until ${property}`).value]).toEqual([measured, measured]);
});

const CRASH =
  'faults: { at: 4s, crash: node-1 }, measure: { metrics: [convergence time, time until indexes accurate] }';

test.each(['stable', 'eventually'])('only "time until" counts from the start of a deadline with "%s"', (kind) => {
  const { value } = run('supernode', `duration: 20s, ${CRASH}, expect: { indexes accurate: ${kind} within 15s of 5s }`);
  expect(value('convergence time').value - value('time until indexes accurate').value).toBe(1_000_000);
});

test.each([
  ['after', '20s of 4s'],
  ['at', '20s of 10s'],
])('with "eventually", the time is that of the report if the property is lost %s the start', (_, deadline) => {
  const { expectations, value } = run(
    'supernode',
    `duration: 30s, faults: { at: 10s, crash: node-1 }, measure: { metrics: [time until indexes accurate] },
    expect: { indexes accurate: eventually within ${deadline} }`,
  );
  expect(expectations).toMatchObject([{ result: 'passed', measured: value('time until indexes accurate').value }]);
});

test('a property that the run has not tested has no time, and meets no bound', () => {
  const keys = 'duration: 5s, faults: { at: 4s, crash: node-1 }';
  const { expectations } = run('supernode', `${keys}, expect: { time until crashed nodes removed in time: 0s }`);
  expect(expectations).toMatchObject([{ result: 'undecided', finding: expect.stringContaining('not checked') }]);
});

test.each([
  ['500ms', 'failed'],
  ['2s', 'undecided'],
])('a time that has lasted 1s since its deadline began, with a bound of %s, is %s', (bound, result) => {
  const { expectations } = run(
    'supernode',
    `duration: 8s, faults: { at: 4s, crash: node-1 },
    expect: [time until indexes accurate: { at most: ${bound} }, indexes accurate: stable within 1s of 7s]`,
  );
  expect(expectations[0].result).toBe(result);
});

test('a property that is false at the end has no time', () => {
  expect(run('supernode', `duration: 5s, ${CRASH}`).value('convergence time')).toMatchObject({
    value: null,
    unended: true,
  });
});

test('without a fault, a deadline after the last fault counts from the start, with a warning', () => {
  const withDeadline = (origin: string) =>
    run('supernode', `duration: 5s, expect: { every live node registered: stable within 2s of ${origin} }`);
  const [assumed, written] = ['the last fault', 'the start'].map(withDeadline);
  expect(assumed.expectations).toMatchObject([{ result: 'passed', measured: written.expectations[0].measured }]);
  expect(assumed.warningDetails).toMatchObject([{ kind: 'no fault' }]);
  expect(written.warningDetails ?? []).toEqual([]);
});

const EARLY_EXPIRY = 'config: { t1: 2s, t4: 1s, suspicion: 20s, expiry: 10s }, faults: { at: 9s, isolate: n1 }';
const SECOND_CRASH = 'faults: [{ at: 4s, crash: commission1 }, { at: 20s, crash: commission2 }]';

test.each([
  ['supernode', 'convergence time: { at most: 1s }', 'faults: { at: 4s, crash: supernode }'],
  ['supernode', 'time until crashed nodes removed in time: { at most: 1s }', 'faults: { at: 4s, crash: node-1 }'],
  [
    'superpeer',
    'convergence time: { at most: 9s }',
    'traits: { rehomes: false }, faults: { at: 4s, crash: superpeer-1 }',
  ],
  ['superpeer', 'indexes accurate: stable by 20s', 'faults: { at: 4s, crash: superpeer }'],
  ['news', 'every area is served: stable by 20s', 'faults: { at: 4s, crash: database }'],
  ['news', 'mean failover time: { at most: 9s }', `config: { services: 2 }, ${SECOND_CRASH}`],
  ['chord', 'convergence time: { at most: 1s }', 'faults: { at: 4s, crash: all }'],
  ['gossip', 'no false suspicion: always', EARLY_EXPIRY],
  ['gossip', 'false suspicions: 0', EARLY_EXPIRY],
  [
    'gossip',
    'rounds until accurate: { at most: 9 }',
    'config: { pushSum: { every: 1s } }, faults: { at: 1s, crash: all }',
  ],
  ['gossip', 'means accurate: stable by 9s', 'config: { pushSum: { every: 1s } }, faults: { at: 1s, crash: all }'],
  ['chord', 'valid ring: stable by 20s', 'faults: { at: 4s, crash: all }'],
  ['supernode', 'every live node registered: stable by 20s', 'faults: { at: 4s, crash: all }'],
  ['supernode', 'time until every live node registered: { at most: 1s }', 'faults: { at: 4s, pause: supernode-1 }'],
  [
    'superpeer',
    'every live peer registered: stable by 20s',
    'traits: { rehomes: false }, faults: { at: 4s, crash: superpeer-1 }',
  ],
])('in %s, "%s" does not pass by leaving out cases', (system, expectation, keys) => {
  const variant = system === 'chord' ? 'paper' : 'hardened';
  const common = `system: ${system}, variant: ${variant}, nodes: 4, duration: 40s`;
  const { result } = runOnce(systems.get(system), `{ ${common}, ${keys}, expect: { ${expectation} } }`).json;
  expect(['failed', 'undecided']).toContain(result);
});

test.each(['join: 1', 'crash: superpeer-1'])('a later "%s" does not undo a recovery', (later) => {
  const scenario = `{ system: superpeer, variant: hardened, nodes: 4, duration: 40s, config: { superpeers: 1 },
    script: [{ at: 5s, crash: peer-2 }, { at: 30s, ${later} }],
    expect: [indexes accurate: eventually within 9s of 5s, time until indexes accurate: { at most: 9s }] }`;
  expect(runOnce(systems.get('superpeer'), scenario).json.result).toBe('passed');
});

test('expectations that end before the last server crashes keep their verdicts', () => {
  const keys = 'duration: 9s, faults: { at: 8s, crash: superpeer }';
  const expected = '[indexes accurate: always from 2s until 7s, indexes accurate: always from 2s]';
  const { expectations } = run('superpeer', `${keys}, expect: ${expected}`);
  expect(expectations.map(({ result }) => result)).toEqual(['passed', 'undecided']);
});

test('a peer that has shut down with its superpeer delays the convergence until it restarts', () => {
  const converge = (later: string) =>
    run(
      'superpeer',
      `duration: 25s, traits: { rehomes: false }, faults: [{ at: 4s, crash: superpeer-1 }, ${later}],
      expect: { convergence time: { at most: 3s } }`,
    ).expectations[0];
  expect(converge('')).toMatchObject({ result: 'failed', finding: expect.stringMatching(/peer-1 lost its superpeer/) });
  expect(converge('{ at: 20s, restart: peer-1 }').result).toBe('passed');
});
