/** A fault as a sentence, such as "n3 and n4 crashed". Its label has the syntax of a scenario: `crash any 2`. */
import { counted, joinWithAnd } from '../../sim/base/format.ts';
import type { Address } from '../../sim/index.ts';
import { isRecovery } from '../../sim/scenario/label.ts';
import type { FaultLabels } from '../timeline/event-markers.ts';

/** By the kind of the action: for one process, and for several. `{}` stands for their names. */
const PHRASES: Readonly<Record<string, readonly [one: string, several?: string]>> = {
  crash: ['{} crashed'],
  crashHost: ['{} crashed with its host', '{} crashed with their hosts'],
  restart: ['{} restarted'],
  restartHost: ['{} restarted with its host', '{} restarted with their hosts'],
  pause: ['{} was paused', '{} were paused'],
  resume: ['{} resumed'],
  isolate: ['{} was isolated', '{} were isolated'],
  join: ['{} joined'],
  leave: ['{} left'],
  skew: ['the clock of {} was skewed', 'the clocks of {} were skewed'],
  disk: ['the disk of {} became faulty', 'the disks of {} became faulty'],
  partition: ['the network was partitioned'],
  degrade: ['the network was degraded'],
  heal: ['the network healed'],
  lose: ['the network lost a message'],
  deliver: ['the loss of a packet was prevented'],
  skip: ['the scenario skipped an event'],
};

/** By the kind of a fault that fires at a single message: what has happened to that message. */
const FATES: Readonly<Record<string, string>> = {
  delayMessage: 'delayed',
  dropMessage: 'dropped',
  duplicateMessage: 'duplicated',
};

const MAX_NAMED = 3;

/** False for a fault that still waits for its moment or its message. */
export function hasSentence({ detail, subjects = [] }: FaultLabels): boolean {
  if (detail?.ends !== undefined) return true;
  const [phrase] = PHRASES[detail?.kind ?? ''] ?? [];
  return phrase !== undefined && (subjects.length > 0 || !phrase.includes('{}'));
}

/** Whether it has changed only one message, packet or event. */
export const isAtOneEvent = ({ detail }: FaultLabels) =>
  detail?.ends !== undefined || ['lose', 'deliver', 'skip'].includes(detail?.kind ?? '');

/** Faults of the same kind share a phrase. One without a sentence keeps its label. */
export function describeFaults(faults: readonly FaultLabels[], nameOf: (address: Address) => string): string {
  const kinds = new Set(faults.filter(hasSentence).map(({ detail }) => detail?.kind ?? ''));
  const phrases = [...kinds].map((kind) => {
    const own = faults.filter((each) => each.detail?.kind === kind && hasSentence(each));
    if (kind in FATES) return describeMessages(own, FATES[kind], nameOf);
    const subjects = [...new Set(own.flatMap(({ subjects = [] }) => subjects))];
    const [one, several = one] = PHRASES[kind];
    const who = subjects.length > MAX_NAMED ? counted(subjects.length, 'node') : joinWithAnd(subjects.map(nameOf));
    return (subjects.length === 1 ? one : several).replace('{}', () => who);
  });
  return [...phrases, ...faults.flatMap((each) => (hasSentence(each) ? [] : (each.named ?? each.label)))].join(
    ', and ',
  );
}

function describeMessages(faults: readonly FaultLabels[], fate: string, nameOf: (address: Address) => string): string {
  if (faults.length > 1) return `${counted(faults.length, 'message')} were ${fate}`;
  const { messageKind, ends } = faults[0].detail ?? {};
  const [from, to] = ends?.map(nameOf) ?? [];
  const what = messageKind === undefined ? 'TCP segment' : `${messageKind} message`;
  return `the ${what} from ${from} to ${to} was ${fate}`;
}

/** Whether the action ends a fault, or changes the membership in an orderly way. */
export const isHarmless = ({ detail }: FaultLabels) =>
  detail !== undefined && (isRecovery(detail) || detail.kind === 'leave' || detail.kind === 'scale');

export const isChurn = ({ detail }: FaultLabels) => detail?.shortLabel !== undefined;
