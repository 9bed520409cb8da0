/** Random runs without packet loss and writes, and what their clients' results say against the table of faults. */
import { SECOND } from '../../../sim/base/time.ts';
import type { Incident } from '../../../sim/report/incidents.ts';
import { play } from '../../support/laws/runs.ts';
import { createDraw, drawCase, drawFault, type LawScenario, loadOf } from '../../support/laws/scenarios.ts';

const LOSSY = ['lossy', 'message'];
const HOLDING = [
  'partition',
  'partition',
  'site',
  'link',
  'oneWay',
  'isolate',
  'pause',
  'reboot',
  'slow',
  'disk',
] as const;

/** Up to three faults of any kind, with reads all the time. */
export function drawOverlapping(seed: number, round: number): LawScenario {
  const { scenario, faults, read } = drawCase(seed, round);
  const { strategy } = scenario.config;
  return {
    ...scenario,
    // These two reach a peer only by chance, so they also fail long after a true repair.
    config: strategy === 'described' || strategy === 'rumor' ? withPushPull(scenario.config) : scenario.config,
    duration: '2m',
    network: { latency: scenario.network.latency },
    workload: [loadOf(read, { every: '250ms', from: '19s' })],
    faults: faults.filter(({ kind }) => !LOSSY.includes(kind)).map(({ at, entry }) => ({ at, ...entry })),
    churn: [],
  };
}

function withPushPull({ t3: _t3, rumor: _rumor, ...config }: LawScenario['config']) {
  return { ...config, strategy: 'push-pull' };
}

/** One fault of any length. One that is about as long as a timeout does its harm after it has ended. */
export function drawSingle(seed: number, round: number): LawScenario {
  const r = createDraw(`single ${seed}/${round}`);
  const { entry } = drawFault(r, drawCase(seed, round).system, r.pick(HOLDING));
  const length = `${r.int(100, r.pick([4000, 12_000, 32_000]))}ms`;
  const text = JSON.stringify(entry).replace(/("for":"|"after )[^"]*/, `$1${length}`);
  return { ...drawOverlapping(seed, round), faults: [{ at: `${r.int(20_000, 25_000)}ms`, ...JSON.parse(text) }] };
}

/** A fault that needed no repair may do harm while it lasts, but not after its end. */
function findClosedUs({ repair, repairedUs, beganUs, endedUs, faults }: Incident): number {
  if (repair === 'done') return repairedUs as number;
  const lasts = endedUs === null && faults.some((name) => name.startsWith('partition'));
  return repair === 'none' && !lasts ? (endedUs ?? beganUs) : Infinity;
}

/** The requests that began after a repair, and failed before the next fault. None if requests also fail without faults. */
export function listFailuresAfterRepair(scenario: LawScenario): readonly string[] {
  const { report, operations } = play(scenario);
  const good = report.operations.flatMap(({ verdicts }) => verdicts.flatMap((each) => (each.good ? each.verdict : [])));
  const startsUs = [...report.incidents.map(({ beganUs }) => beganUs), report.run.reachedUs];
  const failures = report.incidents.flatMap((incident, index) =>
    operations
      .filter(
        ({ startUs, endUs }) =>
          startUs > findClosedUs(incident) && (endUs ?? startUs + 40 * SECOND) < startsUs[index + 1],
      )
      .filter(({ judgement }) => !good.includes(judgement?.verdict))
      .map(({ startUs, judgement }) => `${judgement?.verdict} at ${startUs}, after ${findClosedUs(incident)}`),
  );
  const isSound = () => play({ ...scenario, faults: [] }).report.requests.every((row) => row.correct === row.total);
  return failures.length > 0 && isSound() ? failures : [];
}
