/** The headline of a story, for both UIs: what broke, what is still broken, and what repaired it. */
import { capitalize } from '../../sim/base/format.ts';
import { SECOND } from '../../sim/base/time.ts';
import type { SceneCallout } from '../../sim/contract/callout.ts';
import { type Address, formatDuration, type RichText, type Simulation } from '../../sim/index.ts';
import type { Reaction } from '../../sim/observers/recovery/reactions.ts';
import { listLatestReactions } from '../../sim/report/reactions.ts';
import { formatRounded } from '../../sim/report/recoveries.ts';
import { textContextOf, valueText } from '../../sim/steps/text.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { MAX_SCOUTED_NODES } from '../step-by-step/scout.ts';
import { describeFaults, isHarmless } from '../wording/fault-text.ts';
import { describeLatestRepair, describePresentDamage } from '../wording/repair-text.ts';
import { describeSplit } from './split-text.ts';
import type { Story } from './storyteller.ts';

export interface ToldStory extends Pick<Story, 'kind' | 'sinceUs' | 'endedUs'> {
  /** The most important one first. A UI without room leaves out the last ones. */
  readonly sentences: readonly RichText[];
  /** The processes that the picture names. */
  readonly cast: readonly Address[];
  /** Under churn: the name of the process that the story is about. */
  readonly about?: string | undefined;
}

export function tellStory(story: Story, scene: ShownScene, simulation: Simulation): ToldStory {
  const { kind, subjects, sinceUs, endedUs } = story;
  const about = kind === 'churn' ? simulation.world.process(subjects[0]).name : undefined;
  const pointers = findPointers(subjects, scene);
  const pointer = pointers.find((each) => each.kind === 'wrong') ?? pointers.at(0);
  const ofPointer = pointer === undefined ? [] : describePointer(pointer, sinceUs, simulation);
  const ofNote = pointer === undefined ? [] : describeNote(pointer.process, sinceUs, simulation);
  const ofSplit = describeSplit(scene, simulation);
  const state = () =>
    endedUs === undefined
      ? [ofPointer, describeProgress(story, scene, pointer, simulation), ofNote]
      : [...describeEnding(sinceUs, simulation), ofPointer, ofNote];
  // Among sides, a pointer is right or wrong only for its own side.
  const told = ofSplit === null ? state() : [[`${capitalize(ofSplit)}.`]];
  const sentences = [kind === 'final' ? [] : announce(story, simulation), ...told].filter(({ length }) => length > 0);
  const { disputed, across = [] } = scene.split?.rings ?? {};
  const ofRings = [...(disputed?.owners ?? []), ...across.slice(0, MAX_SUBJECTS)];
  const cast = [...subjects.slice(0, MAX_SUBJECTS), ...pointers.map(({ process }) => process), ...ofRings];
  return { kind, sinceUs, ...(endedUs !== undefined && { endedUs }), sentences, cast, about };
}

/** More would push the state of the system out of the headline. */
const MAX_LATER_KINDS = 2;

/** `n7 crashed 12s ago, and restarted later.` `n7 crashed 12s ago. Then n2 was paused.` */
function announce({ faults, later, sinceUs }: Story, simulation: Simulation): RichText {
  const { world } = simulation;
  const nameOf = (address: Address) => world.process(address).name;
  const seconds = Math.floor((world.nowUs - sinceUs) / SECOND);
  const when = seconds === 0 ? 'just now' : `${formatDuration(seconds * SECOND)} ago`;
  const end = faults.length === 1 && later.length === 0 ? describeEnd(faults[0], simulation) : null;
  // The name of a process keeps its spelling.
  const subject = describeFaults(faults, nameOf).replace(/^the /, 'The ');
  const first: RichText = [
    [subject, faults.every(isHarmless) ? 'plain' : 'wrong'],
    ` ${when}${end === null ? '' : `, and ${end} later`}.`,
  ];
  if (later.length === 0) return first;
  const isBrief = new Set(later.map(({ detail }) => detail?.kind)).size <= MAX_LATER_KINDS;
  const [lead, named] = isBrief
    ? [' Then ', later]
    : [` Then came ${later.length} more faults; latest: `, later.slice(-1)];
  return [...first, lead, [describeFaults(named, nameOf), named.every(isHarmless) ? 'plain' : 'wrong'], '.'];
}

/** A fault with a duration ends without an event of its own. Null while it lasts. */
function describeEnd({ detail, subjects = [] }: Story['faults'][number], simulation: Simulation): string | null {
  const areUp = () => subjects.every((address) => simulation.world.process(address).status === 'up');
  switch (detail?.kind) {
    case 'crash':
    case 'crashHost':
      return areUp() ? 'restarted' : null;
    case 'pause':
      return areUp() ? 'resumed' : null;
    case 'partition':
    case 'isolate':
      return simulation.partitions().length === 0 ? 'reconnected' : null;
    default:
      return null;
  }
}

function describeEnding(sinceUs: number, simulation: Simulation): readonly RichText[] {
  return describeLatestRepair(simulation, sinceUs).map((text, index) => [[text, index === 0 ? 'right' : 'plain']]);
}

/** What the story says of the system before its recovery. */
function describeProgress(
  story: Story,
  scene: ShownScene,
  pointer: SceneCallout | undefined,
  simulation: Simulation,
): RichText {
  const { recoveries, world } = simulation;
  // A system that does not know when it has recovered has its own sentence.
  if (!recoveries.isKnown) return scene.now;
  if (story.kind === 'churn')
    return pointer ? [] : describeChurn(world.process(story.subjects[0]).name, story.sinceUs, simulation);
  // The sentence of a wrong pointer names the damage.
  if (pointer?.kind === 'wrong') return describeLastingFault(simulation);
  return describeState(story, simulation);
}

function describeLastingFault({ recoveries: { lastingFault } }: Simulation): RichText {
  return lastingFault === null ? [] : [['The fault still lasts:', 'wrong'], ` ${lastingFault}.`];
}

/** The present state. It takes a look at each process, so a very large network gets only what the run has recorded. */
function describeState({ kind }: Story, simulation: Simulation): RichText {
  const { world, recoveries } = simulation;
  const { latest, lastingFault } = recoveries;
  if (world.size > MAX_SCOUTED_NODES) return describeLastingFault(simulation);
  const order = recoveries.describeOrder();
  if (order === null) {
    // After the repair, a write or a lost packet may break something.
    const opening = latest?.recoveredUs === null ? 'Not repaired' : 'Broken now';
    const damage = describePresentDamage(simulation);
    return damage === null ? [[`${opening}.`, 'wrong']] : [[`${opening}:`, 'wrong'], ` ${damage}.`];
  }
  if (lastingFault !== null) return describeLastingFault(simulation);
  return [[`Now ${order}.`, kind === 'final' ? 'right' : 'plain']];
}

/** Under churn, something is always broken. So only the latest reaction that names this process is told. */
function describeChurn(name: string, sinceUs: number, simulation: Simulation): RichText {
  const reaction = listLatestReactions(simulation).findLast(
    ({ startUs, at, what }) => startUs >= sinceUs && mentions(`${at} ${what}`, name),
  );
  return reaction === undefined ? [] : [`${reaction.at} ${reaction.what}.`];
}

export const mentions = (text: string, name: string) => text.split(/[ :,]/).includes(name);

/** More would hide each other in the picture. */
const MAX_SUBJECTS = 3;

/** On a ring, the story of a peer is that of the successor pointer of the member before it. */
function findPointers(subjects: readonly Address[], { marks, callouts = [] }: ShownScene): readonly SceneCallout[] {
  const members = marks.filter(({ process, state }) => process !== undefined && state === 'up');
  const byPlace = callouts.length === 0 ? [] : members.sort((a, b) => a.at - b.at);
  const pointers = subjects.slice(0, MAX_SUBJECTS).flatMap((subject) => {
    const own = callouts.find(({ process }) => process === subject) ?? marks.find(({ process }) => process === subject);
    const before = own && (byPlace.findLast(({ at }) => at < own.at) ?? byPlace.at(-1));
    return callouts.filter(({ process, pointsTo }) => process === before?.process && pointsTo !== undefined);
  });
  return [...new Set(pointers)];
}

function describePointer({ kind, process, pointsTo }: SceneCallout, sinceUs: number, simulation: Simulation): RichText {
  const { name } = simulation.world.process(process);
  if (kind !== 'wrong') return [[`${name} now has ${pointsTo} as its successor.`, 'right']];
  if (hasKeptPointer(process, sinceUs, simulation)) return [`${name} still has ${pointsTo} as its successor.`];
  return [`${name} wrongly has ${pointsTo} as its successor.`];
}

/**
 * What the pointer does not show, such as that a finger has replaced an exhausted successor list.
 * It has its time, because the other sentences are about the present.
 */
function describeNote(process: Address, sinceUs: number, simulation: Simulation): RichText {
  const isOwn = ({ address, note, timeUs }: Reaction) => address === process && note !== null && timeUs >= sinceUs;
  const reaction = simulation.reactions.latest.findLast(isOwn);
  if (!reaction?.note) return [];
  const text = valueText('note', reaction.note, textContextOf(simulation));
  return [`At ${formatRounded(reaction.timeUs)}: ${simulation.world.process(process).name} ${text}.`];
}

/** Each new successor is a reaction. A long run keeps no reactions of some processes, so their past is not known. */
function hasKeptPointer(process: Address, sinceUs: number, { reactions }: Simulation): boolean {
  const own = reactions.latest.filter(({ address }) => address === process);
  return (own.length > 0 || reactions.followsAll) && own.every(({ timeUs }) => timeUs < sinceUs);
}
