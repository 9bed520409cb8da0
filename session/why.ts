/** "Why?" in a session: which question a marker asks, and an explanation that grows while the user reads it. */

import { eventBudget } from '../sim/hunt/has-time.ts';
import type { Address } from '../sim/index.ts';
import { explain } from '../sim/why/explain.ts';
import { type Explanation as Found, planWithInjections, processesOf, type Question } from '../sim/why/question.ts';
import { opening } from '../sim/why/sentences.ts';
import type { Driver } from './driver.ts';
import { type Entry, entryFor } from './event-log.ts';
import type { Marker } from './markers.ts';
import type { Player } from './player.ts';

export interface Explanation extends Omit<Found, 'steps'> {
  readonly steps: readonly { readonly entry: Entry; readonly text: string }[];
  /** Those concerned; a screen can hide the others. Those of the sentences come first. */
  readonly processes: readonly Address[];
}

/** Null for a marker that is neither an answer nor a property. */
export function questionAt(marker: Marker): Question | null {
  const { event, timeUs: us } = marker;
  if (marker.kind === 'ended') return { kind: 'answer', record: marker.record, event, us };
  if (!('meaning' in marker)) return null;
  const state = marker.kind === 'restored' ? 'true' : marker.meaning === 'allowed' ? 'not true' : 'violated';
  return { kind: 'property', name: marker.label, state, event, us };
}

/** Events for all re-runs together. */
const BUDGET = 1_500_000;
/** Pauses of the work, a millisecond or two apart, before the screen gets its turn: at first, and later. */
const [AT_ONCE, SLICE] = [200, 20];

/** Explains the player's moment. @returns what stops the work. */
export function explainInTurns(
  question: Question,
  { simulation }: Player,
  driver: Driver,
  show: (found: Explanation) => void,
): () => void {
  const work = explain(planWithInjections(simulation), question, eventBudget(question.event + BUDGET));
  let cancel = () => {};
  const turn = (pauses: number) => {
    let found: Found | undefined;
    for (let left = pauses; left > 0 && found === undefined; left--) found = work.next().value;
    if (found !== undefined) show(forScreens(found));
    if (found?.isFinal !== true) cancel = driver.meanwhile(() => turn(SLICE));
  };
  show(forScreens({ ...opening(question, simulation), steps: [], isFinal: false }));
  turn(AT_ONCE);
  return () => cancel();
}

export function forScreens({ question, sentences, steps, isFinal }: Found): Explanation {
  const named = [...sentences.flatMap(({ processes }) => processes), ...steps.flatMap(({ fact }) => processesOf(fact))];
  const entries = steps.map(({ step, fact, text }) => ({ entry: entryFor(fact, step.event), text }));
  return { question, sentences, isFinal, steps: entries, processes: [...new Set(named)].filter((each) => each >= 0) };
}
