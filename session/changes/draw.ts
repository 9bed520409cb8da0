/** The followed changes in a scene: a step for each, and an arrow and a sentence for the latest. */
import type { Arrow, RichText, Simulation } from '../../sim/index.ts';
import type { ShownStep } from '../picture/steps.ts';
import type { Texts } from '../view/texts.ts';
import type { Change } from './scout.ts';

export interface DrawnChanges {
  readonly steps: readonly ShownStep[];
  readonly arrows: readonly Arrow[];
  readonly now: RichText;
}

/** @param changes not empty. Only the last one can lie ahead, and then its message is in flight. */
export function drawChanges(changes: readonly Change[], { events }: Simulation, texts: Texts): DrawnChanges {
  const steps = changes.map((change, index) => toStep(change, index + 1, events, texts));
  const [change, step] = [changes[changes.length - 1], steps[steps.length - 1]];
  const { from, to, fate, words, number, message = { kind: change.entry.kind } } = step;
  const endUs = fate === 'sent' ? undefined : change.entry.timeUs;
  const arrow = { from, to, fate, words, message, endUs, step: number, reply: null, isWrong: false };
  return { steps, arrows: from === to ? [] : [arrow], now: toSentence(change, step, texts) };
}

const joinPhrases = (phrases: readonly string[]) =>
  phrases.length === 1 ? phrases[0] : `${phrases.slice(0, -1).join(', ')} and ${phrases.at(-1)}`;

function toStep({ entry, does, label }: Change, number: number, events: number, texts: Texts): ShownStep {
  const { kind, process, peer, subject, sequence } = entry;
  const result = `${texts.name(process)} ${joinPhrases(does)}`;
  if (kind === 'failure' || subject === null)
    return { number, from: process, to: peer, fate: 'lost', words: ['no response'], result };
  if (kind === 'timer')
    return { number, from: process, to: process, fate: 'arrived', words: [label ?? texts.timer(subject)], result };
  const words = [label ?? texts.message(subject), subject.kind];
  const sent = { number, from: peer, to: process, message: subject, sequence, words, isReply: kind === 'reply' };
  return entry.event > events ? { ...sent, fate: 'sent' } : { ...sent, fate: 'arrived', result };
}

function toSentence({ entry, does }: Change, { from, to, fate, words }: ShownStep, texts: Texts): RichText {
  const [name, other] = [texts.name(entry.process), texts.name(entry.peer)];
  if (fate === 'sent') return [[other, 'followed'], ` tells ${name}: ${words[0]}`];
  const cause = fate === 'lost' && from !== to ? ` cannot reach ${other}, so it` : '';
  return [[name, 'followed'], `${cause} ${joinPhrases(does)}.`];
}
