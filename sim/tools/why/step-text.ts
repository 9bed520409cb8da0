/** The line of one step in a counterexample. */

import { factText, nameOf, type TextContext } from '../../steps/text.ts';
import { type ExplainedStep, processesOf } from './question.ts';

/** More names would hide the rest of a line, so a fault that affects more processes is shown without them. */
export const MAX_NAMED = 8;
/** A message may carry a whole table. Its line then keeps its beginning, and `KEPT_END` characters of its end. */
const MAX_CHARACTERS = 200;
const KEPT_END = 50;

/** Omits the middle of a long message: the end of its line says what became of it. */
export function shortenText(text: string): string {
  const characters = [...text];
  if (characters.length <= MAX_CHARACTERS) return text;
  return `${characters.slice(0, MAX_CHARACTERS - 2 * KEPT_END).join('')} … ${characters.slice(-KEPT_END).join('')}`;
}

/** With the processes that the label of a fault does not name: `crash any 2 (n3, n7)`. */
export function stepText({ step, fact }: ExplainedStep, context: TextContext): string {
  const text = shortenText(factText(fact, context));
  if (step.event.kind === 'restart' && fact.what === 'event' && fact.event.kind === 'start')
    return `${nameOf(fact.event.process, context)} restarts`;
  if (fact.what !== 'fault') return text;
  // The label of `lose` has only the number of an event.
  const lost = step.facts.find((each) => each.what === 'drop' && each.drop.reason === 'removed');
  if (lost !== undefined) return shortenText(factText(lost, context));
  const lacking = affectedProcesses(step)
    .map((address) => nameOf(address, context))
    .filter((name) => !text.split(/[ ,()]+/).includes(name));
  const isListed = lacking.length > 0 && lacking.length <= MAX_NAMED;
  return (fact.detail?.shortLabel ?? text) + (isListed ? ` (${lacking.join(', ')})` : '');
}

/**
 * The processes that start or stop in a step. Its own event does not count: a manual injection may
 * follow any event.
 */
function affectedProcesses({ facts }: ExplainedStep['step']): readonly number[] {
  return facts
    .slice(1)
    .filter(({ what }) => what === 'event' || what === 'stopped')
    .flatMap(processesOf);
}
