/** What is measured in a run, with definitions. */
import type { MetricDefinition, RunSummary } from '../../../sim/protocol.ts';
import { mean, sum } from '../../common/numbers.ts';
import { liveIn } from '../../common/world.ts';
import { get, keysOf } from '../database/tables.ts';
import type { NewsTypes, NewsWorld, State } from '../types.ts';
import { checkArea, FINAL_BUDGET } from './area-history.ts';
import { servedBy } from './ground-truth.ts';
import { WINDOW_SECONDS } from './judge.ts';
import type { JudgeState } from './state.ts';

export const METRICS: Readonly<Record<string, MetricDefinition>> = {
  retries: { unit: 'count', description: 'How often a client tried an operation again.' },
  'operations per second': {
    unit: '1/s',
    description: `Answered operations in a second, refusals included: over the whole run, or as a gauge over the last ${WINDOW_SECONDS} seconds.`,
  },
  availability: {
    unit: 'ratio',
    description: `Share of the operations that were answered, refusals included: over the whole run, or as a gauge over the last ${WINDOW_SECONDS} seconds.`,
  },
  'unserved areas': { unit: 'count', description: 'Areas without a live commission.' },
  'database queue': { unit: 'count', description: 'Transactions at the database that are not answered yet.' },
  'node queue': {
    unit: 'count',
    description: 'Requests at the node with the longest queue.',
  },
  'live replicas': { unit: 'count', description: 'Live replicas of all commissions.' },
  'answered operations': { unit: 'count', description: 'Operations that were answered, refusals included.' },
  'refused operations': { unit: 'count', description: 'Operations that the service refused with a reason.' },
  'failed operations': { unit: 'count', description: 'Operations that clients gave up.' },
  'retried operations': { unit: 'count', description: 'Operations that were tried more than once.' },
  'fail-overs': { unit: 'count', description: 'How often an area lost its live commission and got one again.' },
  'mean fail-over time': {
    unit: 'us',
    description:
      'Time from the failure of an area’s commission until it is back, or until the area is assigned to a live one: the mean.',
  },
  'longest fail-over time': {
    unit: 'us',
    description: 'Time from the failure of an area’s commission until the area is served again: the longest.',
  },
  'fewest requests per replica': perReplica('minimum'),
  'mean requests per replica': perReplica('mean'),
  'most requests per replica': perReplica('maximum'),
  'areas checked': {
    unit: 'count',
    description: 'Areas whose history was checked for linearizability at the end of the run.',
    wholeRun: true,
  },
  'areas not linearizable': {
    unit: 'count',
    description: 'Areas whose history is not linearizable.',
    wholeRun: true,
  },
  'areas undecided': {
    unit: 'count',
    description: 'Areas whose history was too long to check completely.',
    wholeRun: true,
  },
};

function perReplica(statistic: string): MetricDefinition {
  const description = `Requests that a live replica has accepted since its start: the ${statistic}.`;
  return { unit: 'count', description, wholeRun: true };
}

export function gauges(world: NewsWorld, judged: JudgeState): Readonly<Record<string, number>> {
  const { nowUs } = world;
  const second = Math.floor(nowUs / 1_000_000);
  const recent = judged.recent.filter((bucket) => bucket.second > second - WINDOW_SECONDS);
  const answered = sum(recent, (bucket) => bucket.answered);
  const failed = sum(recent, (bucket) => bucket.failed);
  const replicas = statesUp(world, 'node');
  const span = Math.min(WINDOW_SECONDS, Math.max(1, nowUs / 1_000_000));
  return {
    'operations per second': answered / span,
    availability: answered + failed === 0 ? 1 : answered / (answered + failed),
    'unserved areas': keysOf(judged.tables.areas).filter((area) => !servedBy(judged, area).live).length,
    'database queue': sum(statesUp(world, 'database'), ({ queue, executed }) => queue.length + executed.length),
    'node queue': replicas.reduce((longest, { queue }) => Math.max(longest, queue.length), 0),
    'live replicas': replicas.length,
  };
}

/** The states of the processes of that role that are running. */
function statesUp<Role extends State['role']>(world: NewsWorld, role: Role) {
  return liveIn(world, role, 0, world.size).flatMap(([address, state]) =>
    world.process(address).status === 'up' ? [state] : [],
  );
}

export function summary(run: RunSummary<NewsTypes, JudgeState>): Readonly<Record<string, number>> {
  const { world, judged, measuredFromUs } = run;
  const before = run.before.judged;
  const counted = (what: keyof JudgeState['totals']) => judged.totals[what] - before.totals[what];
  const answered = counted('answered');
  const failed = counted('failed');
  const durationsUs = judged.failovers.durationsUs.slice(before.failovers.durationsUs.length);
  const seconds = (world.nowUs - measuredFromUs) / 1_000_000;
  const numbers: Record<string, number> = {
    'operations per second': seconds <= 0 ? 0 : answered / seconds,
    availability: answered + failed === 0 ? 1 : answered / (answered + failed),
    'answered operations': answered,
    'refused operations': counted('refused'),
    'failed operations': failed,
    'retried operations': counted('retried'),
    'fail-overs': durationsUs.length,
    ...requests(world),
    ...linearizability(world, judged),
  };
  if (durationsUs.length > 0) {
    numbers['mean fail-over time'] = mean(durationsUs);
    numbers['longest fail-over time'] = durationsUs.reduce((longest, us) => Math.max(longest, us), 0);
  }
  return numbers;
}

function requests(world: NewsWorld): Record<string, number> {
  const counts = statesUp(world, 'node').map(({ requests }) => requests);
  if (counts.length === 0) return {};
  return {
    'fewest requests per replica': Math.min(...counts),
    'mean requests per replica': mean(counts),
    'most requests per replica': Math.max(...counts),
  };
}

function linearizability(world: NewsWorld, judged: JudgeState): Record<string, number> {
  const areas = keysOf(judged.areas);
  const found = areas.map((area) => {
    const record = get(judged.areas, area)!;
    return record.found === 'violated'
      ? 'violated'
      : checkArea(judged, area, record, world.config.readLimit, FINAL_BUDGET).kind;
  });
  return {
    'areas checked': areas.length,
    'areas not linearizable': found.filter((kind) => kind === 'violated').length,
    'areas undecided': found.filter((kind) => kind === 'undecided').length,
  };
}
