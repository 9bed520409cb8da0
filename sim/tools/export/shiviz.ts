/**
 * A log with vector clocks, which ShiViz draws as a space-time diagram
 * (https://bestchai.bitbucket.io/shiviz/). A clock counts the steps of each process that the
 * present one can know of (Mattern 1989).
 */

import { escapeLine } from '../../base/escape.ts';
import { formatDuration } from '../../base/time.ts';
import type { Address } from '../../contract/protocol-types.ts';
import { factText, nameOf, type TextContext } from '../../steps/text.ts';
import type { Timeline, TimelineStep } from './timeline.ts';

/** ShiViz takes the regular expression from the first line, and the second line separates runs. */
const HEAD = ['(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)', ''];

type Clock = Readonly<Record<string, number>>;

export function* shivizLines({ steps }: Timeline, context: TextContext): Generator<string> {
  yield* HEAD;
  const after = new Map<TimelineStep | null, Clock>();
  const last = new Map<Address, Clock>();
  for (const step of steps) {
    const { us, process, sender } = step;
    // Its regular expression ends a name at a space.
    const host = escapeLine(nameOf(process, context)).replace(/\s+/g, '_');
    const known = mergeClocks(last.get(process) ?? {}, after.get(sender) ?? {});
    const clock = { ...known, [host]: (known[host] ?? 0) + 1 };
    after.set(step, clock);
    last.set(process, clock);
    yield `${host} ${JSON.stringify(clock)}`;
    yield `${formatDuration(us)} ${escapeLine(factText(step.fact, context))}`;
  }
}

function mergeClocks(own: Clock, received: Clock): Clock {
  const clock = { ...own };
  for (const [host, time] of Object.entries(received)) clock[host] = Math.max(time, own[host] ?? 0);
  return clock;
}
