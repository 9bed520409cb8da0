import { expect, test } from 'vitest';
import { type Intervention, RecordedDraws } from '../../sim/engine/recorded-draws.ts';
import { type Plan, SECOND, Simulation } from '../../sim/index.ts';
import { planIn } from '../support/sim/why.ts';

function played(plan: Plan, tape: RecordedDraws | null, otherwise?: Intervention): Simulation {
  if (otherwise !== undefined) tape?.replayWith(otherwise);
  const run = new Simulation({ ...plan, expect: [] }, { tape, gauges: false });
  run.runUntil(70 * SECOND);
  return run;
}

test.each([
  'chord-churn',
  'chord-nat',
  'gossip-lossy',
  'gossip-push-sum',
  'news-double-publish',
  'supernode-lost-query',
  'superpeer-partition',
])('%s is the same run while a tape records it, and while it repeats it', (name) => {
  const [plan, tape] = [planIn(`scenarios/${name}.yaml`), new RecordedDraws()];
  const { fingerprint } = played(plan, null);
  expect([played(plan, tape).fingerprint, played(plan, tape, {}).fingerprint]).toEqual([fingerprint, fingerprint]);
});

const lossy = planIn('test/why/scenarios/ping.yaml', ['network.latency={ exponential: 20ms }']);
const latencies = ({ history }: Simulation) => history.map(({ startUs, endUs }) => (endUs ?? startUs) - startUs);

test('without one question the later answers take another time, but not with a tape', () => {
  const tape = new RecordedDraws();
  const first = new Simulation(lossy, { tape });
  while (!first.history.some(({ endUs, startUs }) => (endUs ?? 0) - startUs > 1_000)) first.step();
  const { currentAction: act } = tape;
  first.run();
  const action = { kind: 'skip', sequence: act?.sequence ?? -1 } as const;
  const byHand = played({ ...lossy, actions: [{ action, atUs: 0, afterEvent: 1, label: '', place: null }] }, null);
  const taped = played(lossy, tape, { without: new Set([act]) });
  const changed = (run: Simulation) =>
    run.history.filter(({ endUs }) => !first.history.some((each) => each.endUs === endUs)).length;
  for (const run of [byHand, taped]) expect(run.history).toHaveLength(first.history.length - 1);
  expect(changed(taped)).toBe(0);
  expect(changed(byHand)).toBeGreaterThan(10);
});

test('a tape can end all losses, remove a packet, and change delays from a time on', () => {
  const [plan, tape] = [planIn('test/why/scenarios/ping.yaml'), new RecordedDraws()];
  played(plan, tape);
  expect(played(plan, tape, { removed: new Set(tape.packets.slice(0, 1)) }).counters.droppedBy.removed).toBe(1);
  const run = played(plan, tape, { isLossless: true, delays: { fromUs: 30 * SECOND, seed: 1 } });
  expect(run.counters.droppedBy.lost).toBe(0);
  // A peer may ask itself.
  const remote = latencies(run).filter((us) => us > 1_000);
  expect(new Set(remote.slice(0, 10))).toEqual(new Set([100_000]));
  expect(remote.filter((us) => us < 50_000 || us > 200_000)).toEqual([]);
  expect([Math.min(...remote) < 90_000, Math.max(...remote) > 140_000]).toEqual([true, true]);
});
