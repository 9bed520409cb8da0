/**
 * What happened in some small runs stands in `small-runs.txt`. `npx vitest run test/sim/engine/example-runs.test.ts -u` writes
 * it again; a difference means that runs of earlier versions have changed.
 */
import { expect, test } from 'vitest';
import { formatDuration } from '../../../sim/base/time.ts';
import { concatValues } from '../../../sim/engine/measure/columns.ts';
import { type Plan, Simulation } from '../../../sim/index.ts';
import { digest } from '../../support/digest.ts';
import type { BabbleTypes } from '../../support/engine/babble.ts';
import { SMALL_PLANS } from './example-plans.ts';

function ran(plan: Plan<BabbleTypes>): Simulation<BabbleTypes> {
  const simulation = new Simulation(plan);
  simulation.run();
  return simulation;
}

function toldOf(name: string, simulation: Simulation<BabbleTypes>): string {
  const { counters, ended, series, world } = simulation;
  const lines = {
    end: `${formatDuration(simulation.nowUs)}, ${simulation.events} events, ${simulation.fingerprint}`,
    messages: counts({
      sent: counters.sent,
      ...counters.sentByKind(),
      duplicated: counters.duplicated,
      delivered: counters.delivered,
    }),
    dropped: counts(counters.droppedBy),
    network: counts({ retransmitted: counters.retransmitted, bytes: counters.bytes }),
    processes: Array.from({ length: Math.min(world.size, 16) }, (_, address) => processText(simulation, address)).join(
      ', ',
    ),
    faults: simulation.faults.map(({ label, struck, changed, lasts, why }) =>
      `${label}: ${struck}, ${changed}${lasts ? ' lasts' : ''} ${why ?? ''}`.trim(),
    ),
    churn: simulation.churn.map(({ line: _, ...tally }) => counts(tally)),
    questions: [
      ...ended.latencies.all.map((column) => `${column.name}: ${column.length}, ${sumOf(concatValues([column]))} us`),
      ...ended.measures.all.map((column) => `${column.name}: ${sumOf(concatValues([column]))}`),
      `warm-up: ${ended.warmUp.all.reduce((sum, { length }) => sum + length, 0)}`,
      counts({ skipped: simulation.skipped.query ?? 0, unserved: simulation.unserved.query ?? 0 }),
    ],
    'short time-outs': simulation.shortTimeouts.map(
      ({ message, count, timeoutUs, roundTripsUs }) =>
        `${message}: ${count}, ${timeoutUs} < ${Math.round(roundTripsUs)} us`,
    ),
    properties: simulation.watches.map(
      ({ name, checks, trueIntervals }) =>
        `${name}: ${checks} checks, ${trueIntervals.map(({ fromUs, untilUs }) => `${fromUs}-${untilUs ?? ''}`).join(' ')}`,
    ),
    gauges: [...series.values].map(([gauge, values]) => `${gauge}: ${values.join(' ')}`),
    disturbed: String(simulation.lastDisturbanceUs),
    measured: measuredText(simulation),
  };
  const text = Object.entries(lines).flatMap(([key, value]) =>
    typeof value === 'string' ? [`${key}: ${value}`] : value.map((each) => `${key}: ${each}`),
  );
  return [`# ${name}`, ...text, ''].join('\n');
}

/** From the end of the warm-up on. */
function measuredText(simulation: Simulation<BabbleTypes>): string {
  const { sentByKind, processUpUs, before, countEnded } = simulation.summary();
  const gauges = Object.values(before.gauges).map((value) => ` marks ${value}`);
  return `${counts(sentByKind)}, up ${formatDuration(processUpUs)}, answered ${countEnded('query')}, before${gauges.join('')} ${formatDuration(before.processUpUs)}`;
}

/** `up 2`: its status and how many times it was started. */
function processText({ world }: Simulation<BabbleTypes>, address: number): string {
  const { status, incarnation } = world.process(address);
  return `${status} ${incarnation}`;
}

function counts(numbers: Readonly<Record<string, number>>): string {
  const some = Object.entries(numbers).filter(([, count]) => count > 0);
  return some.map(([name, count]) => `${name} ${count}`).join(', ') || 'none';
}

function sumOf(numbers: Float64Array): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}

test('small runs are as they were', async () => {
  const told = SMALL_PLANS.map(([name, plan]) => toldOf(name, ran(plan)));
  await expect(told.join('\n')).toMatchFileSnapshot('./testdata/example-runs.txt');
});

test.each(SMALL_PLANS)('%s: from a checkpoint the run continues as before', (name, plan) => {
  const simulation = new Simulation(plan);
  const seen = () => [toldOf(name, simulation), digest(simulation)];
  const start = simulation.snapshot();
  const beginning = seen();
  simulation.runUntil(plan.durationUs / 2);
  const checkpoint = simulation.snapshot();
  const then = seen();
  simulation.run();
  const end = seen();
  simulation.restore(start);
  expect(seen()).toEqual(beginning);
  simulation.restore(checkpoint);
  expect(seen()).toEqual(then);
  simulation.run();
  expect(seen()).toEqual(end);
});
