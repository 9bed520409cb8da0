/**
 * A log with vector clocks, which ShiViz draws as a space-time diagram
 * (https://bestchai.bitbucket.io/shiviz/). A clock counts the steps of each process that the
 * present one can know of (Mattern 1989).
 */

import { escapeLine } from '../../sim/base/escape.ts';
import { formatNumber } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/base/time.ts';
import type { Address } from '../../sim/contract/protocol-types.ts';
import { factText, nameOf, type TextContext } from '../../sim/steps/text.ts';
import type { Timeline, TimelineStep } from './timeline.ts';

/** ShiViz takes the regular expression from the first line, and the second line separates runs. */
const HEAD = ['(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)', ''];

type Clock = Readonly<Record<string, number>>;

/** Each step has a counter for each process that it knows of, so a log grows with their product. */
const MAX_COUNTERS = 50_000_000;

/** Why the log would be too large to write; null if it is not. */
export function explainLargeLog({ steps }: Timeline): string | null {
  const processes = new Set(steps.map(({ process }) => process)).size;
  if (steps.length * processes <= MAX_COUNTERS) return null;
  const size = `${formatNumber(steps.length)} steps of ${formatNumber(processes)} processes`;
  return `${size} need more than ${formatNumber(MAX_COUNTERS)} counters in their vector clocks`;
}

export function* shivizLines({ steps }: Timeline, context: TextContext): Generator<string> {
  yield* HEAD;
  const hosts = nameHosts([...new Set(steps.map(({ process }) => process))], context);
  const after = new Map<TimelineStep | null, Clock>();
  const last = new Map<Address, Clock>();
  for (const step of steps) {
    const { us, process, sender } = step;
    const host = hosts.get(process) as string;
    const known = mergeClocks(last.get(process) ?? {}, after.get(sender) ?? {});
    const clock = { ...known, [host]: (known[host] ?? 0) + 1 };
    after.set(step, clock);
    last.set(process, clock);
    yield `${host} ${JSON.stringify(clock)}`;
    yield `${formatDuration(us)} ${escapeLine(factText(step.fact, context))}`;
  }
}

/**
 * ShiViz ends a name at a space, and keeps its hosts in plain objects, which have a `constructor`.
 * A name that must change does not take the name of another process.
 */
function nameHosts(processes: readonly Address[], context: TextContext): ReadonlyMap<Address, string> {
  const names = new Set(processes.map((process) => nameOf(process, context)));
  const hosts = new Map<Address, string>();
  const taken = new Set<string>();
  for (const process of processes) {
    const name = nameOf(process, context);
    let host = escapeLine(name).replace(/\s+/g, '_');
    while (host in {} || taken.has(host) || (host !== name && names.has(host))) host += '_';
    taken.add(host);
    hosts.set(process, host);
  }
  return hosts;
}

function mergeClocks(own: Clock, received: Clock): Clock {
  const clock = { ...own };
  for (const [host, time] of Object.entries(received)) clock[host] = Math.max(time, own[host] ?? 0);
  return clock;
}
