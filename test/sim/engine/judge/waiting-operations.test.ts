import { expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND, settings } from '../../../../lib/protocol.ts';
import { simulate } from '../../../../lib/test.ts';

/** It works on one operation for 100 ms, and accepts none after `retiresUs`. */
function defineWorker(retiresUs = 99 * SECOND) {
  const issuable = ({ state }) => state.call === null && !state.isRetired;
  const peer = defineMachine({
    start(_boot, _saved, ctx) {
      ctx.setTimer({ kind: 'retire' }, retiresUs);
      ctx.setTimer({ kind: 'checkpoint' }, SECOND / 2);
      return { call: null, isRetired: false };
    },
    onOperation(state, { id }, ctx) {
      if (!issuable({ state })) throw new Error('issuable is false');
      ctx.setTimer({ kind: 'finish' }, SECOND / 10);
      return { ...state, call: id };
    },
    onTimer(state, { timer }, ctx) {
      if (timer.kind === 'retire') return { ...state, isRetired: true };
      ctx.save(1);
      if (timer.kind === 'checkpoint') return state;
      ctx.complete(state.call, { kind: 'done' });
      return { ...state, call: null };
    },
  });
  const work = { description: '', arguments: settings({}), issuable, make: () => ({ kind: 'work' }) };
  return defineSystem({ name: 'worker', roles: { peer }, operations: { work } });
}

const script = ['1s', '1.01s', '1.02s'].map((at) => ({ at, work: { node: 'peer-0' } }));
const PAUSE = { faults: [{ at: '0.6s', pause: { nodes: 'peer-0', for: '1.4s' } }] };
const QUEUES = [
  ['a pause', PAUSE],
  ['a slow write', { faults: [{ at: 0, disk: { nodes: 'peer-0', latency: '1s' } }] }],
  ['a service time', { processing: { nodes: 'all', time: '50ms' } }],
  ['a pause with a service time', { ...PAUSE, processing: { nodes: 'all', time: '50ms' } }],
];
const start = (more, retiresUs?) => simulate(defineWorker(retiresUs), { nodes: 1, duration: '9s', script, ...more });

test.each(QUEUES)('after %s, a busy process gets the queued operations one after the other', (_, more) => {
  const { operations } = start(more).finish();
  expect(operations.map(({ status }) => status)).toEqual(['completed', 'completed', 'completed']);
  for (const i of [1, 2]) expect(operations[i].endUs - operations[i - 1].endUs).toBeGreaterThanOrEqual(SECOND / 10);
});

test('operations that the process will never accept are aborted at their turn', () => {
  const { operations } = start(PAUSE, 0.7 * SECOND).finish();
  expect(operations).toMatchObject(script.map(() => ({ status: 'aborted', endUs: 2 * SECOND })));
});

test('a crash aborts those that wait, and the next incarnation gets none', () => {
  const run = start({ faults: [...PAUSE.faults, { at: '2.05s', crash: { nodes: 'peer-0', restart: '1s' } }] }).finish();
  expect(run.operations).toMatchObject(script.map(() => ({ status: 'aborted', endUs: 2_050_000 })));
  expect(run.node('peer-0').state.call).toBeNull();
});

test('a checkpoint has the operations that wait', () => {
  const { simulation } = start(PAUSE).runUntil('2.05s');
  const checkpoint = simulation.snapshot();
  simulation.run();
  simulation.restore(checkpoint);
  simulation.run();
  expect(simulation.world.ended().map(({ endUs }) => endUs)).toEqual([2_100_000, 2_200_000, 2_300_000]);
});
