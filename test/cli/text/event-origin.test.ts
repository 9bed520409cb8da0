import { expect, test } from 'vitest';
import { eventWithOrigin } from '../../../cli/text/event-origin.ts';
import { textContextOf } from '../../../sim/steps/text.ts';
import { eventsBetween } from '../../../sim/tools/compare/run-digest.ts';
import { GOSSIP, planFrom } from '../../support/sim/recordings.ts';

test('an event is scheduled by the scenario, or by an event with any number', () => {
  const { events, simulation } = eventsBetween(planFrom(GOSSIP), 0, 1);
  const originOf = (cause: number) =>
    / \(sequence .*/.exec(eventWithOrigin({ ...events[0], cause, sequence: 9 }, textContextOf(simulation)))?.[0];
  expect([-1, 0, 1].map(originOf)).toEqual(
    ['the scenario', 0, 1].map((cause) => ` (sequence 9, scheduled by ${cause})`),
  );
});
