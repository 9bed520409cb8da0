/** The headline of a story, for both UIs: what broke, what is still broken, and what repaired it. */
import { SECOND } from '../../sim/base/time.ts';
import type { SceneCallout } from '../../sim/contract/callout.ts';
import { type Address, formatDuration, type RichText, type Simulation } from '../../sim/index.ts';
import { listLatestReactions } from '../../sim/report/reactions.ts';
import type { ShownScene } from '../picture/scene.ts';
import { isHarmless } from '../steps/describe.ts';
import { ENDING_TONES, joinEnding } from '../steps/draw.ts';
import { describeLastingFault } from '../steps/ending.ts';
import { MAX_SCOUTED_NODES } from '../steps/scout.ts';
import { describeFaults } from './fault-text.ts';
import type { Story } from './storyteller.ts';

export interface ToldStory extends Pick<Story, 'kind' | 'sinceUs' | 'ending'> {
  /** The most important one first. A UI without room leaves out the last ones. */
  readonly sentences: readonly RichText[];
  /** The processes that the picture names. */
  readonly cast: readonly Address[];
  /** Under churn: the name of the process that the story is about. */
  readonly about?: string | undefined;
}

export function tellStory(story: Story, scene: ShownScene, simulation: Simulation): ToldStory {
  const { kind, subjects, sinceUs, ending } = story;
  const nameOf = (address: Address) => simulation.world.process(address).name;
  const about = kind === 'churn' ? nameOf(subjects[0]) : undefined;
  const pointers = findPointers(subjects, scene);
  const pointer = pointers.find((each) => each.kind === 'wrong') ?? pointers.at(0);
  const isExplained = pointer?.kind === 'wrong' || (about !== undefined && scene.callouts !== undefined);
  // A system that does not know when it has recovered has its own sentence.
  const state =
    simulation.plan.system.describeRecovery === undefined
      ? scene.now
      : isExplained
        ? []
        : about
          ? describeChurn(about, sinceUs, simulation)
          : describeState(story, simulation);
  const ofPointer = pointer === undefined ? [] : describePointer(pointer, nameOf(pointer.process));
  const sentences = [
    kind === 'final' ? [] : announce(story, simulation),
    ...(ending === undefined ? [ofPointer, state] : [state, ofPointer]),
  ].filter(({ length }) => length > 0);
  const cast = [...subjects.slice(0, MAX_SUBJECTS), ...pointers.map(({ process }) => process)];
  return { kind, sinceUs, ...(ending && { ending }), sentences, cast, about };
}

/** `n7 crashed 12s ago, and restarted later.` */
function announce({ faults, sinceUs }: Story, simulation: Simulation): RichText {
  const { world } = simulation;
  const what = describeFaults(faults, (address) => world.process(address).name);
  const seconds = Math.floor((world.nowUs - sinceUs) / SECOND);
  const when = seconds === 0 ? 'just now' : `${formatDuration(seconds * SECOND)} ago`;
  const end = faults.length === 1 ? describeEnd(faults[0], simulation) : null;
  // The name of a process keeps its spelling.
  const subject = what.replace(/^the /, 'The ');
  return [
    [subject, faults.every(isHarmless) ? 'plain' : 'wrong'],
    ` ${when}${end === null ? '' : `, and ${end} later`}.`,
  ];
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

/** The present state. It takes a look at each process, so a very large network gets no such sentence. */
function describeState({ kind, ending }: Story, simulation: Simulation): RichText {
  const { world, judged, plan } = simulation;
  if (world.size > MAX_SCOUTED_NODES) return [];
  const recovery = plan.system.describeRecovery?.(world, judged);
  const damage = recovery === null ? plan.system.describeDamage?.(world, judged) : null;
  if (ending !== undefined) return [[joinEnding(ending.summary, recovery ?? damage), ENDING_TONES[ending.outcome]]];
  if (damage) return [['Still broken:', 'wrong'], ` ${damage}.`];
  const lasting = describeLastingFault(simulation);
  if (lasting !== null) return [['The fault still lasts:', 'wrong'], ` ${lasting}.`];
  // The judge also knows outages that no state shows, such as the wait for a silent replica.
  const outage = Object.values(plan.system.properties)
    .flatMap((property) => property.listOutages?.(judged) ?? [])
    .find(({ untilUs }) => untilUs === null);
  if (outage !== undefined) return [['Still broken:', 'wrong'], ` ${outage.what}.`];
  return recovery ? [[`Now ${recovery}.`, kind === 'final' ? 'right' : 'plain']] : [];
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

function describePointer({ kind, pointsTo }: SceneCallout, name: string): RichText {
  return kind === 'wrong'
    ? [`${name} still has ${pointsTo} as its successor.`]
    : [[`${name} now has ${pointsTo} as its successor.`, 'right']];
}
