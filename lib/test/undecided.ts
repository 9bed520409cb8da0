/** The message of a test that is undecided. A search says why; the remedies here name options of `fuzz`. */
import type { SearchReason } from '../../sim/tools/hunt/search.ts';

/** The first row that matches a reason counts. Null: the reason has its own remedy. */
const REMEDIES: readonly (readonly [reason: RegExp, remedy: string | null])[] = [
  [/endless loop|^no run was completed|read them in each check|set a longer "duration"/, null],
  [/no operation/, 'List operations under "operations", with rates at which some begin after the deadline.'],
  [/no fault has changed/, "List a fault that has an effect under \"faults\", such as 'crash' or 'restart'."],
  [/time limit|after the end of the run/, 'Set a longer "within" and "duration".'],
  [/^no run decided/, 'Change "config" or "faults" so that the property has something to check, or do not expect it.'],
  [/./, 'Give each run less to do: a shorter "duration", fewer "nodes", or lower rates under "operations".'],
];

export function describeUndecided(reasons: readonly SearchReason[]): string {
  const texts = reasons.map(({ text }) => text);
  const remedies = texts.flatMap((text) => REMEDIES.find(([reason]) => reason.test(text))?.[1] ?? []);
  return [`No violation was found, but the test is undecided: ${texts.join('; ')}`, ...new Set(remedies)].join('\n');
}
