/**
 * An overlay that is no mesh, drawn as its graph, with the flood of the followed search: the
 * superpeers that it has reached, the TTL that was left at each, and the duplicates.
 */
import {
  type Address,
  type Arrow,
  counted,
  NO_PROCESS,
  type Scene,
  type SceneFocus,
  type SceneLink,
  type SceneNode,
} from '../../../sim/protocol.ts';
import type { SuperpeerWorld } from '../judge/ground-truth.ts';
import type { Message } from '../messages.ts';
import type { SuperpeerConfig } from '../setup/config.ts';
import type { SuperpeerTypes } from '../types.ts';
import type { SuperpeerView } from './view.ts';

/** A flood, as far as its messages have arrived. */
export interface Flood {
  readonly origin: Address;
  /** By superpeer, the origin included: the TTL with which it forwards the query. */
  readonly ttlLeft: ReadonlyMap<Address, number>;
  readonly messages: number;
  readonly duplicates: ReadonlySet<Arrow>;
  /** Some lookup has no response yet. */
  readonly isOpen: boolean;
}

/** A larger graph takes too long to lay out. */
export const MAX_SUPERPEERS = 2000;
/** More superpeers are labelled with their numbers. */
const MAX_FULL_NAMES = 6;
const MAX_WITH_WORDS = 12;

export function isDrawnAsGraph({ shape, superpeers }: SuperpeerConfig): boolean {
  return shape !== 'mesh' && superpeers <= MAX_SUPERPEERS;
}

/** Null if the arrows are not those of a search that a superpeer has forwarded. */
function traceFlood(arrows: readonly Arrow[], ttl: number): Flood | null {
  const lookups = arrows.flatMap((arrow) => {
    const message = arrow.message as Message;
    return message.kind === 'lookup' && message.query !== null ? { arrow, left: message.ttl - 1 } : [];
  });
  if (lookups.length === 0) return null;
  const origin = lookups[0].arrow.from;
  const ttlLeft = new Map([[origin, ttl]]);
  const duplicates = new Set<Arrow>();
  const arrived = lookups.filter(({ arrow }) => arrow.fate === 'arrived');
  for (const { arrow, left } of arrived.sort((a, b) => (a.arrow.arrivedIn ?? 0) - (b.arrow.arrivedIn ?? 0))) {
    if (ttlLeft.has(arrow.to)) duplicates.add(arrow);
    ttlLeft.set(arrow.to, Math.max(left, ttlLeft.get(arrow.to) ?? 0));
  }
  // A superpeer may discard a copy with a larger TTL. What it has forwarded tells.
  for (const { arrow, left } of lookups) ttlLeft.set(arrow.from, left + 1);
  const isOpen = lookups.some(({ arrow }) => arrow.fate !== 'lost' && arrow.reply === null);
  return { origin, ttlLeft, messages: lookups.length, duplicates, isOpen };
}

/** @param mesh the scene of the same processes on a circle. */
export function drawAsGraph(
  mesh: Scene,
  { superpeers, peers }: SuperpeerView,
  world: SuperpeerWorld,
  { arrows, followed }: SceneFocus<SuperpeerTypes>,
): Scene {
  const flood = traceFlood(arrows, world.config.ttl);
  const homes = new Map(peers.map(({ address, superpeers: [home] }) => [address, home]));
  const marks = mesh.marks.map(({ process = NO_PROCESS, ...node }): SceneNode => {
    const { role, name } = world.process(process);
    if (role === 'balancer') return { ...node, process, beside: NO_PROCESS };
    if (role === 'peer') {
      const beside = homes.get(process) ?? superpeers[process % superpeers.length].address;
      return { ...node, process, beside, lines: [], isNamed: process === followed?.issuer };
    }
    const shortLabel = name.replace(/^superpeer-/, '#');
    const isShort = superpeers.length > MAX_FULL_NAMES && shortLabel !== name;
    return {
      process,
      at: 0,
      ...(isShort && { shortLabel }),
      ...(world.alive(process) && styleSuperpeer(process, flood)),
    };
  });
  const isSuperpeer = ({ process = NO_PROCESS }: SceneNode) => world.process(process).role === 'superpeer';
  const [, ...damage] = mesh.facts ?? [];
  return {
    form: 'graph',
    ...(superpeers.length <= MAX_WITH_WORDS && { symbolWord: 'TTL' }),
    marks: [...marks.filter(isSuperpeer), ...marks.filter((node) => !isSuperpeer(node))],
    links: [
      ...superpeers.flatMap(({ address: from, others }) =>
        others.flatMap(({ superpeer: to }): SceneLink[] =>
          from < to ? [{ from, to, kind: 'normal', tone: 'faded' }] : [],
        ),
      ),
      ...(mesh.links ?? []).filter(({ kind, to }) => kind !== 'normal' || homes.has(to)),
    ],
    arrows: arrows.map((arrow) => ({ ...arrow, words: [], isDuplicate: flood?.duplicates.has(arrow) === true })),
    card: mesh.card,
    beliefs: mesh.beliefs,
    facts: [[counted(superpeers.length, 'superpeer')], [`TTL ${world.config.ttl}`], ...damage],
    ...(flood !== null && describeFlood(flood, world, followed)),
  };
}

function styleSuperpeer(address: Address, flood: Flood | null): Partial<SceneNode> {
  const left = flood?.ttlLeft.get(address);
  if (flood === null) return { shape: 'hub' };
  if (left === undefined) return { word: 'not reached', highlight: 'quiet', isHollow: true };
  const symbol = String(left);
  if (address === flood.origin) return { word: 'origin', highlight: 'followed', shape: 'square', symbol };
  return { word: 'reached (TTL left)', highlight: 'followed', symbol };
}

function describeFlood(
  { ttlLeft, messages, duplicates, isOpen }: Flood,
  { config: { ttl } }: SuperpeerWorld,
  followed: SceneFocus<SuperpeerTypes>['followed'],
): Partial<Scene> {
  // After a hit the flood goes on, but the arrows of a request end with its result.
  const isComplete = !isOpen || followed?.endUs == null;
  const isPlainMiss = followed?.outcome?.kind === 'notFound' && followed.judgement?.verdict === 'correct';
  const byHop: number[] = [];
  for (const left of ttlLeft.values()) if (left < ttl) byHop[ttl - left - 1] = (byHop[ttl - left - 1] ?? 0) + 1;
  const counts = Array.from(byHop, (count = 0) => count);
  const reached = ttlLeft.size - 1;
  return {
    ...(isComplete &&
      (followed?.endUs === null || isPlainMiss) && {
        now: ['The query has reached ', [counted(reached, 'superpeer'), 'followed'], '.'],
      }),
    detail: isComplete
      ? [`Reached at each hop: ${counts.join(' + ') || 0}`]
      : ['The picture shows the flood until the result.'],
    facts: [
      [`TTL ${ttl}`],
      [[`${reached} reached`, 'followed']],
      [counted(messages, 'message')],
      [[counted(duplicates.size, 'duplicate'), duplicates.size > 0 ? 'sought' : 'plain']],
    ],
  };
}
