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
  ['an undeclared field', ['faulty code: seen'], chord, { rules: writeSeen }],
  ['a declared field', [], chord, { rules: writeSeen, state: { seen: 0 } }],
  ['an undeclared datagram', ['faulty code: hint'], chord, { start: sendHint }],
  ['a datagram without a handler', ['faulty code: messages.peer.hint'], chord, { start: sendHint, datagrams }],
  ['a datagram with a handler', [], chord, { start: sendHint, datagrams, messages: { peer: { hint: keep } } }],
  ['a timer that is never set', ['uncalled function: timers.peer.tick'], chord, idleTimer],
  [
    'a timer that the wrong role sets',
    ['uncalled function: timers.supernode.tick', 'faulty code: timers.node.tick'],
    supernode,
    { start: { node: setTick }, timers: { supernode: { tick: keep } } },
  ],
])(
  "a user's modification of a system with %s gets the warnings %j with strict: false",
  (_, expected, system, changes) => {
    const [lenient, strict] = [start(system, changes, { strict: false }), start(system, changes)];
    lenient.run();
    expect([lenient.contractViolation, listWarnings(lenient)]).toEqual([null, expected]);
    strict.runUntil(Infinity);
    const isFaulty = expected.some((key) => key.startsWith('faulty code'));
    const violation = { rule: 'known names', stack: [expect.stringContaining('modification.test.ts')] };
    expect(strict.contractViolation).toEqual(isFaulty ? expect.objectContaining(violation) : null);
  },
);

test("a modification's function is not reported as uncalled before the run ends, or if the modification is off", () => {
  const [early, off] = [start(chord, idleTimer), start(chord, idleTimer, { traits: { modified: false } })];
  early.runUntil(SECOND);
  off.run();
  expect([early, off].flatMap(listWarnings)).toEqual([]);
});
