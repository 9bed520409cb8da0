import { expect, test } from 'vitest';
import { StepDetails } from '../../../../sim/tools/why/step-details.ts';
import { planWith, runnerFor, withHandler } from './relays.ts';

test('only a restart says what the disk held, and not a slow write', () => {
  const faults = `faults: [ { at: 0s, disk: { nodes: 1, latency: 10ms } },
    { at: 2500ms, crash: { nodes: 1, restart: after 1s } }, { at: 5s, crash: [2, 3] } ]`;
  const given = planWith(`config: { beat: 1s, limit: 2 }, ${faults}, expect: { few are down: always }`);
  const runner = runnerFor(withHandler(given, (ctx) => ctx.save({ atUs: ctx.nowUs })));
  const details = new StepDetails(runner, { processes: [], readFields: new Set(), item: new Set() });
  const disks = runner.stepsBeforeFailure.flatMap((step) =>
    details.describe(step).flatMap((text) => (text.includes('disk') ? [[step.event.timeUs, text]] : [])),
  );
  // The first beat sets its timer after a write of 10ms, so the second one comes at 2.01s.
  expect(disks).toEqual([[3_500_000, 'relay-1: its disk held {atUs: 2010000}']]);
});
