import { expect, test } from 'vitest';
import { modify, planOf } from '../../../../lib/index.ts';
import { chord, supernode } from '../../../../lib/systems.ts';
import { SECOND, Simulation } from '../../../../sim/index.ts';
import { findWarnings, warningKey } from '../../../../sim/report/warnings/table.ts';

const start = (system, changes, parts = {}) =>
  new Simulation(planOf(modify(system, { name: 'mine', ...changes }), { nodes: 4, durationUs: 40 * SECOND, ...parts }));
const listWarnings = (run) => findWarnings(run, 'report').map(warningKey);

const keep = (state) => state;
const doing = (act) => (state, ctx) => {
  act(ctx);
  return state;
};
const sendHint = { peer: doing((ctx) => ctx.send(0, { kind: 'hint' })) };
const setTick = doing((ctx) => ctx.setTimer({ kind: 'tick' }, SECOND));
const datagrams = { hint: { purpose: 'maintenance', bytes: 30 } };
const writeSeen = { stabilize: (state, ctx, original) => original({ ...state, seen: 1 }, ctx) };
const idleTimer = { timers: { peer: { tick: keep } } };

test.each([
  ['an undeclared field', ['undeclared name: seen'], chord, { rules: writeSeen }],
  ['a declared field', [], chord, { rules: writeSeen, state: { seen: 0 } }],
  ['an undeclared datagram', ['undeclared name: hint'], chord, { start: sendHint }],
  ['a datagram without a handler', ['undeclared name: messages.peer.hint'], chord, { start: sendHint, datagrams }],
  ['a datagram with a handler', [], chord, { start: sendHint, datagrams, messages: { peer: { hint: keep } } }],
  ['a timer that is never set', ['uncalled function: timers.peer.tick'], chord, idleTimer],
  [
    'a timer that the wrong role sets',
    ['undeclared name: timers.node.tick', 'uncalled function: timers.supernode.tick'],
    supernode,
    { start: { node: setTick }, timers: { supernode: { tick: keep } } },
  ],
])("a user's modification of a system with %s gets the warnings %j", (_, expected, system, changes) => {
  const run = start(system, changes);
  run.run();
  expect([run.breakdown, listWarnings(run)]).toEqual([null, expected]);
});

test("a modification's function is not reported as uncalled before the run ends, or if the modification is off", () => {
  const [early, off] = [start(chord, idleTimer), start(chord, idleTimer, { traits: { modified: false } })];
  early.runUntil(SECOND);
  off.run();
  expect([early, off].flatMap(listWarnings)).toEqual([]);
});

test('the warning that a modification wrote an undeclared field is gone after a rewind to the start', () => {
  const run = start(chord, { rules: writeSeen });
  const checkpoint = run.snapshot();
  run.run();
  run.restore(checkpoint);
  expect(listWarnings(run)).toEqual([]);
});
