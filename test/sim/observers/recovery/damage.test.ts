/** Which properties of a user's system say that it is in order. Its one fault is a crash from 2 s to 3 s. */
import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { defineMachine, defineOperations, defineSystem, resultsOf } from '../../../../sim/protocol.ts';
import { recoveriesReport } from '../../../../sim/report/recoveries.ts';
import { loadText } from '../../../support/load-text.ts';

const SECOND = 1e6;

/** A count asks the second peer, and fails while that one is down. */
const peer = defineMachine({
  start: () => ({ counts: 0 }),
  onOperation(state, { id }, ctx) {
    ctx.request(1, { kind: 'ping' }, id, SECOND / 10);
    return { counts: state.counts + 1 };
  },
  onRequest(state, { id }, ctx) {
    ctx.reply(id, { kind: 'pong' });
    return state;
  },
  onReply(state, { tag }, ctx) {
    ctx.complete(tag, { kind: 'counted' });
    return state;
  },
  onFailure(state, { tag }, ctx) {
    ctx.complete(tag, { kind: 'failed' });
    return state;
  },
});

const CHECKS = {
  'is up': (world) => world.alive(1) || 'peer-1 is down',
  'never counts': (world) => world.process(0).state.counts === 0 || 'peer-0 has counted',
  'no count fails': (world) => resultsOf(world, 'count', 'failed').length === 0 || 'a count has failed',
};

function recover(properties: readonly string[], countAt: string, expectations: string) {
  const system = defineSystem({
    name: 'counter',
    roles: { peer },
    operations: defineOperations({ count: { description: 'Counts.', arguments: {} } }),
    properties: Object.fromEntries(properties.map((name) => [name, { description: name, check: CHECKS[name] }])),
  });
  const text = `{ system: counter, nodes: 2, duration: 10s, network: { latency: 1ms }, expect: [${expectations}],
    script: { at: ${countAt}, count: { node: peer-0 } },
    faults: { at: 2s, crash: { nodes: peer-1, restart: after 1s } } }`;
  const run = new Simulation(loadText(text, { systems: new Map([[system.name, system]]) }).plan);
  run.run();
  return recoveriesReport(run).recoveries;
}

const AT_THE_RESTART = [{ startUs: 2 * SECOND, recoveredUs: 3 * SECOND, state: '"is up" holds again' }];

test.each(['always', 'violated', 'violated for good'])(
  'a property that is expected as `%s` and is false before the first fault is not its damage',
  (requirement) => {
    expect(recover(['is up', 'never counts'], '1s', `never counts: ${requirement}`)).toMatchObject(AT_THE_RESTART);
  },
);

test('an invariant that is violated after the fault prevents the recovery', () => {
  expect(recover(['is up', 'never counts'], '2.5s', 'never counts: always')).toMatchObject([
    { recoveredUs: null, state: '"never counts" is false: peer-0 has counted' },
  ]);
});

test.each([
  ['without a deadline', 'is up: sometimes'],
  ['with the only deadline', 'no count fails: stable within 2s of the last fault'],
  [
    'with one of the deadlines',
    'no count fails: stable within 2s of the last fault, is up: stable within 2s of the last fault',
  ],
])('a property of results %s does not wait for a failed request to be undone', (_, expectations) => {
  expect(recover(['is up', 'no count fails'], '2.5s', expectations)).toMatchObject(AT_THE_RESTART);
});
