/**
 * One update as an epidemic, in the terms of Demers et al. 1987: a peer is susceptible until it has
 * the update, infective while it spreads it, and removed when it has lost interest. Only rumor
 * mongering removes peers.
 */
import {
  type Address,
  counted,
  type ProcessView,
  type RichText,
  type Scene,
  type SceneCurves,
  type SceneLink,
  type SceneNode,
  SECOND,
} from '../../../sim/protocol.ts';
import { get } from '../../common/trie.ts';
import { liveProcesses } from '../../common/world.ts';
import { find } from '../by-origin.ts';
import { at } from '../judge/sequence.ts';
import { type JudgeState, MAX_DRAWN_PEERS } from '../judge/state.ts';
import { listDeliveries } from '../judge/trace.ts';
import { isSame } from '../metadata.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';

const STAGES = {
  susceptible: { word: 'susceptible', highlight: 'sought', isHollow: true },
  infective: { word: 'infective', highlight: 'followed' },
  removed: { word: 'removed', highlight: 'plain', shape: 'square' },
} as const satisfies Record<string, Partial<SceneNode>>;

type Stage = keyof typeof STAGES;

/** An exported picture has no legend, so the facts have the symbols. */
const SYMBOLS = { susceptible: '○', infective: '●', removed: '■' };

/** When a peer became infective, and when it was removed. Infinity if it has not. */
interface Course {
  readonly peer: Address;
  readonly infectedUs: number;
  readonly removedUs: number;
}

/** Among more peers, the origin's label has no room. */
export const MAX_WITH_NAME = 100;
export const CURVE_STEPS = 60;
/** The time axis has room for at least this many rounds. */
export const MIN_ROUNDS = 5;

/**
 * @param origin of the followed update; undefined before the first one.
 * @param isLarge the facts then count only the peers that are drawn.
 */
export function drawEpidemic(
  origin: Address | undefined,
  world: GossipWorld,
  judgeState: JudgeState,
  isLarge = false,
): Scene {
  const peers = Array.from({ length: Math.min(world.size, MAX_DRAWN_PEERS) }, (_, peer) => world.process(peer));
  const links = listLinks(peers);
  const truth = origin === undefined ? undefined : get(judgeState.origins, origin);
  if (origin === undefined || truth === undefined) {
    const marks = peers.map(({ address }) => ({ process: address, at: 0, ...STAGES.susceptible }));
    return { form: 'graph', marks, links, now: ['No peer has published an update yet.'] };
  }
  const { made } = truth;
  const deliveries = listDeliveries(truth);
  const { metadata, madeAtUs, reached } = at(made, made.length - 1);
  const isRumor = world.config.strategy === 'rumor';
  const live = isLarge ? peers.filter(({ address }) => world.alive(address)) : liveProcesses(world);
  const courses = live.map(({ address: peer, state }): Course => {
    const held = peer === origin ? { metadata: state.own, adoptedAtUs: madeAtUs } : find(state.store, origin);
    const isHeld = held !== undefined && isSame(held.metadata, metadata);
    // A rumor has not missed a peer whose copy has expired.
    const hasExpired = isRumor && get(get(judgeState.dropped, peer) ?? null, origin) === made.length - 1;
    if (!isHeld && !hasExpired) return { peer, infectedUs: Infinity, removedUs: Infinity };
    const lostUs = get(get(judgeState.lostInterestUs, origin) ?? null, peer) ?? 0;
    const adoptedUs = isHeld ? held.adoptedAtUs : (deliveries.find(({ to }) => to === peer)?.atUs ?? lostUs);
    // The peer's own clock may be wrong.
    const infectedUs = Math.max(madeAtUs, Math.min(world.nowUs, adoptedUs));
    const isHot = !isRumor || find(state.hot, origin) !== undefined;
    return { peer, infectedUs, removedUs: isHot ? Infinity : Math.max(infectedUs, lostUs) };
  });
  const stages = new Map(courses.map((course) => [course.peer, stageAt(course, world.nowUs)]));
  const shownStages: readonly Stage[] = isRumor
    ? ['susceptible', 'infective', 'removed']
    : ['susceptible', 'infective'];
  const counts = countStages(courses, world.nowUs);
  return {
    form: 'graph',
    marks: peers.map(({ address }) => {
      const stage = stages.get(address);
      return {
        process: address,
        at: 0,
        isNamed: address === origin && peers.length <= MAX_WITH_NAME,
        ...(stage && STAGES[stage]),
      };
    }),
    links,
    facts: shownStages.map((stage) => [
      [`${SYMBOLS[stage]} `, STAGES[stage].highlight],
      [`${counts[stage]} ${stage}`, STAGES[stage].highlight],
    ]),
    now:
      (isLarge ? null : describeResidue(counts, courses.length)) ??
      describeReach(reached, judgeState.live, origin, world),
    detail: [],
    curves: plotStages(
      courses.filter(({ peer }) => peer < MAX_DRAWN_PEERS),
      shownStages,
      madeAtUs,
      world,
    ),
  };
}

function stageAt({ infectedUs, removedUs }: Course, us: number): Stage {
  if (us < infectedUs) return 'susceptible';
  return us < removedUs ? 'infective' : 'removed';
}

function countStages(courses: readonly Course[], us: number): Record<Stage, number> {
  const counts = { susceptible: 0, infective: 0, removed: 0 };
  for (const course of courses) counts[stageAt(course, us)]++;
  return counts;
}

function listLinks(peers: readonly ProcessView<GossipTypes>[]): readonly SceneLink[] {
  // A join changes the neighbours in a peer's state, and those in its boot only at a restart.
  const neighboursOf = ({ state, boot }: ProcessView<GossipTypes>) => (state ?? boot).neighbours ?? [];
  const isListed = (from: Address, to: Address) => to < from && neighboursOf(peers[to]).includes(from);
  return peers.flatMap((peer) => {
    const from = peer.address;
    return neighboursOf(peer).flatMap((to): SceneLink[] =>
      isListed(from, to) ? [] : [{ from, to, kind: 'normal', tone: 'faded' }],
    );
  });
}

/** Null unless the rumor has died out before it reached all peers. */
function describeResidue({ susceptible, infective, removed }: Record<Stage, number>, live: number): RichText | null {
  if (infective > 0 || susceptible === 0 || removed === 0) return null;
  const percent = `${Number(((100 * susceptible) / live).toFixed(1))}%`;
  return [`The rumor has missed ${susceptible} of ${live} peers: a residue of `, [percent, 'sought'], '.'];
}

function describeReach(reached: number, live: number, origin: Address, world: GossipWorld): RichText {
  const who = `${reached} of ${counted(live, 'peer')} ${reached === 1 ? 'has' : 'have'} the latest update of `;
  return [who, [world.process(origin).name, 'followed'], world.alive(origin) ? '.' : ', which has stopped.'];
}

/** When nothing changes any more, the time axis stops growing. */
function plotStages(
  courses: readonly Course[],
  stages: readonly Stage[],
  startUs: number,
  { nowUs: untilUs, config }: GossipWorld,
): SceneCurves {
  const { susceptible, infective, removed } = countStages(courses, untilUs);
  const isOver = stages.includes('removed') ? infective === 0 && removed > 0 : susceptible === 0;
  const timesUs = courses.flatMap(({ infectedUs, removedUs }) => [infectedUs, removedUs]).filter(Number.isFinite);
  const endUs = roundUp(Math.max(MIN_ROUNDS * config.t2Us, (isOver ? Math.max(...timesUs) : untilUs) - startUs));
  const nowUs = Math.min(endUs, untilUs - startUs);
  const samples = Array.from({ length: CURVE_STEPS + 1 }, (_, step) =>
    countStages(courses, startUs + (nowUs * step) / CURVE_STEPS),
  );
  const series = stages.map((stage) => ({
    symbol: SYMBOLS[stage],
    tone: STAGES[stage].highlight,
    counts: samples.map((counts) => counts[stage]),
  }));
  return { title: 'Peers in each state', series, most: courses.length, nowUs, endUs };
}

/** To 1, 2, 5, 10, 20 … seconds, so that the axis seldom changes. */
export function roundUp(us: number): number {
  for (let unit = SECOND; ; unit *= 10) for (const factor of [1, 2, 5]) if (us <= unit * factor) return unit * factor;
}
