/**
 * What an edit of the scenario gains, and what it costs. A gain alone would mislead: most settings that
 * repair faster also send more messages.
 */
import { formatNumber } from '../../sim/base/format.ts';
import { formatInstant } from '../../sim/report/incident-text.ts';
import type { Outcome } from './outcomes.ts';

/** Each entry has the form `messages 120 → 1,400`. */
export interface Balance {
  readonly gains: readonly string[];
  readonly costs: readonly string[];
}

/** A smaller share of a time or of the messages is in the table only. */
const NOTABLE = 0.02;

/** A number of which less is better. Null if a run has none. */
interface Burden {
  readonly name: string;
  readonly read: (outcome: Outcome) => number | null;
  readonly format?: (value: number, outcome: Outcome) => string;
  /** Whether each difference counts. */
  readonly isExact?: true;
}

const BURDENS: readonly Burden[] = [
  {
    name: 'failed requests',
    read: ({ requests: { total, correct } }) => (total === 0 ? null : (total - correct) / total),
    format: (_, { requests: { total, correct } }) => `${formatNumber(total - correct)} of ${formatNumber(total)}`,
    isExact: true,
  },
  {
    name: 'longest repair',
    read: findLongestRepairUs,
    format: (us) => (us < Infinity ? formatInstant(us) : 'unfinished'),
  },
  { name: 'mean latency', read: ({ meanLatencyUs }) => meanLatencyUs, format: (us) => formatInstant(Math.round(us)) },
  { name: 'messages', read: ({ sent }) => sent },
];

/** From the start of a timed fault. Infinity for a repair that is not done. */
function findLongestRepairUs({ incidents }: Outcome): number | null {
  const rows = incidents.filter(({ repeats }) => !repeats);
  if (rows.some(({ repair }) => repair === 'unknown' || repair === 'unconfirmed')) return null;
  const times = rows.map(({ repair, repairedUs, beganUs }) =>
    repair === 'open' ? Infinity : (repairedUs ?? beganUs) - beganUs,
  );
  return Math.max(0, ...times);
}

/** What the second run gains and loses against the first. */
export function weigh(outcomes: readonly [Outcome, Outcome]): Balance {
  const [gains, costs]: [string[], string[]] = [[], []];
  for (const { name, read, format = (value: number) => formatNumber(value), isExact } of BURDENS) {
    const [before, after] = outcomes.map(read);
    if (before === null || after === null || before === after) continue;
    if (!isExact && Math.min(before, after) > (1 - NOTABLE) * Math.max(before, after)) continue;
    (after < before ? gains : costs).push(`${name} ${format(before, outcomes[0])} → ${format(after, outcomes[1])}`);
  }
  return { gains, costs };
}
