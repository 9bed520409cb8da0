/** Changes of a ticket server that keep every event, and so the fingerprint. */
import { expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND, settings } from '../../../sim/protocol.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { BY_TIME, recordRun } from '../../../sim/recording/recorder.ts';
import { Replay } from '../../../sim/recording/replay.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

/** Clients take a ticket at 1s, 2s and 3s, and the run ends at 3.5s. @param checks by property; they get the count. */
function createPlan({ result = (count) => ({ number: count }), checks = { few: () => null }, more = '' }) {
  const peer = defineMachine({
    start: () => ({ count: 0 }),
    onOperation({ count }, { id }, ctx) {
      ctx.complete(id, { kind: 'ticket', ...result(count + 1) });
      return { count: count + 1 };
    },
  });
  const properties = Object.entries(checks).map(([name, check]) => [
    name,
    { description: name, check: (world) => check(world.process(0).state.count) },
  ]);
  const take = { description: '', arguments: settings({}), make: () => ({ kind: 'take' }) };
  const system = defineSystem({
    name: 'tickets',
    roles: { peer },
    operations: { take },
    properties: Object.fromEntries(properties),
  });
  const script = [1, 2, 3].map((second) => `{ at: ${second}s, take: { node: peer-0 } }`);
  const expected = Object.keys(checks).map((name) => `${name}: always`);
  return planFrom(system, `nodes: 1, duration: 3500ms, script: [${script}], expect: [${expected}], ${more}`);
}

function findDivergence(before, now, until = { event: BY_TIME, us: 3.5 * SECOND }, how = 'complete') {
  const origin = { engine: '9.0.0', scenario: { file: 'a', text: '' }, seed: null, overrides: [] };
  const text = recordingText(recordRun(createPlan(before), origin, [], until, how));
  const replay = new Replay(readRecording(new TextEncoder().encode(text), 'a'), createPlan(now));
  replay.play();
  return replay.divergence;
}

const falseIf = (isFalse, message = 'too many') => ({ checks: { few: (count) => (isFalse(count) ? message : null) } });
const from = (first: number, message?: string) => falseIf((count) => count >= first, message);
const THROWS_AT_THE_END = falseIf((count) => count === 3 && count.no.such);
const AT_THE_END = { more: 'check: 2s' };

test('the replay stops at the first result that differs, and shows it', () => {
  expect(findDivergence({}, { result: () => ({ number: 1 }) })).toMatchObject({
    at: 'result',
    instead: expect.stringMatching(/at 2s, take at peer-0 returned .*number: 1/),
  });
});

test.each([
  ['a new violation', {}, from(2), 'too many'],
  ['a violation that is gone', from(2), {}, 'found: no violation'],
  ['an earlier violation', from(2), from(1), 'from 1s'],
  ['a violation that no longer ends', falseIf((count) => count < 2), from(0), 'to 2s'],
  ['a violation that only the last check finds', AT_THE_END, { ...AT_THE_END, ...from(3) }, 'from 3.5s'],
  ['an exception in the last event', {}, THROWS_AT_THE_END, "reading 'such'"],
  ['an exception that is gone', THROWS_AT_THE_END, {}, 'is gone'],
])('%s is a difference', (_, before, now, text) => {
  expect(findDivergence(before, now)?.instead).toContain(text);
});

test.each([
  ['a new field of a result', {}, { result: (count) => ({ number: count, price: 5 }) }],
  ['a reworded violation', from(2), from(2, 'more than one')],
  ['a new property that is violated', {}, { checks: { added: () => 'no', few: () => null } }],
  ['a check that now gives up', from(2), from(2, { message: 'skipped', processes: [], gaveUp: true })],
  ['the same exception', THROWS_AT_THE_END, THROWS_AT_THE_END],
])('%s is no difference', (_, before, now) => {
  expect(findDivergence(before, now)).toBeNull();
});

test.each([3, BY_TIME])('a run may stop before or after the checks of its last instant (event %i)', (event) => {
  const code = { ...AT_THE_END, ...from(2) };
  expect(findDivergence(code, code, { event, us: 2 * SECOND }, 'stopped')).toBeNull();
});
