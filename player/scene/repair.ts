/** A repair in a scene: a row for each change so far, and an arrow and a sentence for the current step. */
import { counted, joinWithAnd } from '../../sim/base/format.ts';
import type { Arrow, RichText, Simulation } from '../../sim/index.ts';
import { formatRounded } from '../../sim/report/recoveries.ts';
import type { Ending } from '../step-by-step/ending.ts';
import type { Cause, Change, Repair, RepairStep } from '../step-by-step/step.ts';
import type { Texts } from '../wording/texts.ts';
import type { ShownStep } from './steps.ts';

export interface DrawnRepair {
  readonly steps: readonly ShownStep[];
  readonly arrows: readonly Arrow[];
  readonly now: RichText;
}

const MAX_ROWS = 99;
const MAX_NAMED_FAULTS = 3;
const ENDING_TONES = {
  recovered: 'right',
  intact: 'plain',
  'not recovered': 'wrong',
  lasts: 'wrong',
  unchecked: 'plain',
} as const;

/** @param current if it lies ahead, its message is in flight. */
export function drawRepair(current: RepairStep, { events }: Simulation, texts: Texts): DrawnRepair {
  const { cause, changes } = current.repair;
  const count = changes.findLastIndex(({ entry }) => entry.event <= current.event) + 1;
  const first = Math.max(0, count - MAX_ROWS);
  const steps = changes.slice(first, count).map((change, index) => toStep(change, first + index + 1, events, texts));
  if (cause !== null && current.kind === 'fault')
    return { steps, arrows: [], now: announce(cause, current.repair.faults) };
  if (cause !== null && current.ending !== undefined) {
    const text = describeEnding(current.ending, cause, current.timeUs);
    const tone = ENDING_TONES[current.ending.kind];
    const last = { number: count + 1, from: -1, to: -1, fate: 'arrived', words: [text], isSummary: true } as const;
    return { steps: [...steps, { ...last, tone }], arrows: [], now: [[text, tone]] };
  }
  const [change, step] = [changes[count - 1], steps[steps.length - 1]];
  const { from, to, fate, words, number, message = { kind: change.entry.kind } } = step;
  const endUs = fate === 'sent' ? undefined : change.entry.timeUs;
  const arrow = { from, to, fate, words, message, endUs, step: number, reply: null, isWrong: false };
  return { steps, arrows: from === to ? [] : [arrow], now: toSentence(change, step, texts) };
}

/** The file that this step moves. An ending has that of the last change. */
export function findMovedFile({ repair, event }: RepairStep): Change['file'] {
  return repair.changes.findLast(({ entry }) => entry.event <= event)?.file;
}

/** The heading of the list. @param progress what the scene itself says of the changes. */
export function headRepair({ cause, faults, omitted }: Repair, { events }: Simulation, progress?: RichText): RichText {
  const count = omitted.findLastIndex((event) => event <= events) + 1;
  const note: RichText = count === 0 ? [] : [[` (${counted(count, 'step')} omitted)`, 'quiet']];
  return [...(progress ?? [nameCause(cause, faults)]), ...note];
}

function nameCause(cause: Cause | null, faults: readonly Cause[]): string {
  if (cause === null) return 'in the background';
  // Under churn, a change may also follow from an earlier join or crash.
  if (cause.isChurn) return `under churn; latest: ${cause.text}`;
  if (!cause.isFault) return `after ${cause.text}`;
  if (faults.length <= 1) return `after the fault: ${cause.text}`;
  if (faults.length > MAX_NAMED_FAULTS) return `after ${faults.length} faults; latest: ${cause.text}`;
  return `after the faults: ${faults.map(({ text }) => text).join('; ')}`;
}

/** @param stepUs the time of the ending's step, which is one microsecond after its last event. */
function describeEnding({ kind, detail, text = '' }: Ending, cause: Cause, stepUs: number): string {
  if (kind === 'recovered') return text;
  const time = formatRounded(stepUs - 1 - cause.timeUs);
  const summary = {
    'not recovered': `Not repaired after ${time}`,
    intact: 'Nothing is left to repair',
    lasts: `The fault still lasts after ${time}`,
    unchecked: `No further change after ${time}; the repair is not checked`,
  }[kind];
  return detail ? `${summary}: ${detail}.` : `${summary}.`;
}

/** A fault is named together with the others of its instant. */
function announce(cause: Cause, faults: readonly Cause[]): RichText {
  if (!cause.isFault) return [cause.text];
  const together = faults.includes(cause) ? faults.filter(({ timeUs }) => timeUs === cause.timeUs) : [cause];
  if (together.length > MAX_NAMED_FAULTS) return [[`${together.length} faults; latest: `, 'wrong'], cause.text];
  return [[together.length > 1 ? 'Faults: ' : 'Fault: ', 'wrong'], together.map(({ text }) => text).join('; ')];
}

function toStep(change: Change, number: number, events: number, texts: Texts): ShownStep {
  const { entry, does, label, mechanism } = change;
  const { kind, process, peer, subject, sequence } = entry;
  const result = `${texts.name(process)} ${joinWithAnd(does)}`;
  // A narrow list takes the mechanism alone.
  const toWords = (text: string) =>
    mechanism === undefined || text.startsWith(mechanism)
      ? [text, mechanism ?? text]
      : [`${mechanism}: ${text}`, mechanism];
  if (entry.isDisconnect)
    return { number, from: process, to: peer, fate: 'lost', words: [...toWords('connection ends'), 'lost'], result };
  if (kind === 'failure' || subject === null)
    return { number, from: process, to: peer, fate: 'lost', words: [...toWords('no response'), 'lost'], result };
  if (kind === 'timer' && change.from !== undefined)
    return {
      number,
      from: change.from,
      to: process,
      fate: 'arrived',
      words: toWords(label ?? texts.timer(subject)),
      result,
    };
  if (kind === 'timer')
    return {
      number,
      from: process,
      to: process,
      fate: 'arrived',
      words: [label ?? mechanism ?? texts.timer(subject)],
      result,
    };
  const words = [...toWords(label ?? texts.message(subject)), subject.kind];
  const sent = { number, from: peer, to: process, message: subject, sequence, words, isReply: kind === 'reply' };
  return entry.event > events ? { ...sent, fate: 'sent' } : { ...sent, fate: 'arrived', result };
}

function toSentence({ entry, does, label }: Change, { from, to, fate }: ShownStep, texts: Texts): RichText {
  const [name, other] = [texts.name(entry.process), texts.name(entry.peer)];
  if (fate === 'sent') return [[other, 'followed'], ` tells ${name}: ${label ?? texts.message(entry.subject)}`];
  const loss = entry.isDisconnect ? 'loses its connection to' : 'cannot reach';
  const cause = fate === 'lost' && from !== to ? ` ${loss} ${other}, so it` : '';
  return [[name, 'followed'], `${cause} ${joinWithAnd(does)}.`];
}
