/** The waits in the dashboard that the README leads a new user to. Each is a whole command with a key script. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { type Measured, measureCommand, type Sample, type Setup } from './measure.ts';

export interface Wait {
  readonly name: string;
  readonly description: string;
  /** The lines of a key script. Each key waits until the previous one has finished. */
  readonly keys: readonly string[];
  /** What the screen must show at the end. */
  readonly result: RegExp;
}

const goTo = (time: string) => ['g', `type ${time}`, 'enter'];

export const WAITS: readonly Wait[] = [
  { name: 'end', description: 'G', keys: ['G'], result: /■ ended/ },
  { name: 'jump', description: 'a jump to 9:00', keys: goTo('9m'), result: /paused \S+ +0?9:00/ },
  { name: 'failure', description: '!', keys: ['!'], result: /wrong result +at \S+/ },
  // `Y` waits for the end of the analysis.
  { name: 'why', description: '!, y and Y', keys: ['!', 'y', 'Y'], result: /Cause: \w+ joins/ },
  {
    name: 'compare',
    description: 'c after a crash at 1:10',
    keys: [...goTo('1m10s'), 'x', 'c', 'type n5', 'enter', 'c'],
    result: /trunk and branch 1/,
  },
];

export async function measureWait({ keys, result }: Wait, setup: Setup): Promise<Sample> {
  const file = join(setup.scratch, 'keys.txt');
  // The pause lets the last frame appear.
  writeFileSync(file, [...keys, 'wait 200ms', 'ctrl+c', ''].join('\n'));
  const { metrics, stdout, chunks } = await measureCommand(['chord-churn', '--paused', '--keys', file], setup, true);
  const [work] = result.exec(stripVTControlCharacters(stdout)) ?? [];
  if (work === undefined) throw new Error(`the screen never showed ${result}`);
  return { metrics: { ...metrics, ...(keys.includes('y') && { 'y to cause s': findCauseSeconds(chunks) }) }, work };
}

/** The wall time from the frame with the question to the one with the cause. */
function findCauseSeconds(chunks: Measured['chunks']): number {
  const findMs = (shown: string) => chunks.find(({ text }) => text.includes(shown))?.ms ?? Number.NaN;
  return (findMs('Cause:') - findMs('Why did')) / 1000;
}
