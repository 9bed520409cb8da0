/**
 * A live log up to format 3 names the request of a response by its tag, and today's by its index
 * among the pending requests. Only a run knows which requests are pending, so this migration plays the log.
 */
import { sumOf } from '../base/collections.ts';
import { toCanonicalJson } from '../engine/effect-hash.ts';
import { withLiveLog } from '../recording/live-log.ts';
import type { LiveEntry } from '../scenario/live-log.ts';
import type { Plan } from '../scenario/plan.ts';
import { Simulation } from '../simulation/simulation.ts';

/** Entries after the point at which the log stops to fit today's code stay as they are. */
export function withRequestIndexes(log: readonly LiveEntry[], plan: Plan): readonly LiveEntry[] {
  if (log.every((entry) => readTaggedResponse(entry) === null)) return log;
  const entries = [...log];
  const untilUs = entries[entries.length - 1].us;
  const simulation = new Simulation(withLiveLog(plan, { entries, discarded: 0, untilUs, isOver: true }));
  for (const [index, entry] of log.entries()) {
    const response = readTaggedResponse(entry);
    if (response !== null && entry.kind === 'input' && entry.process < simulation.world.size) {
      const request = findRequest(simulation.requestsOf(entry.process), response);
      if (request !== undefined) entries[index] = { ...entry, request };
    }
    if (!simulation.step()) break;
  }
  return entries;
}

interface TaggedRequest {
  readonly to: number;
  readonly tag: unknown;
}

/** Null for any entry but a reply or a failure without an index. */
function readTaggedResponse(entry: LiveEntry): TaggedRequest | null {
  if (entry.kind !== 'input' || entry.request !== undefined) return null;
  const { input } = entry;
  if (input.kind === 'reply') return { to: input.from, tag: input.tag };
  return input.kind === 'failure' ? { to: input.to, tag: input.tag } : null;
}

/**
 * The index of the oldest request to that peer with the logged tag. If the code has reshaped its
 * tags since then, it is the oldest one whose tag has the most in common with that.
 * @param pending oldest first. @returns undefined if no request to that peer is pending.
 */
export function findRequest(pending: readonly TaggedRequest[], logged: TaggedRequest): number | undefined {
  const candidates = pending.filter(({ to }) => to === logged.to);
  if (candidates.length === 0) return undefined;
  const similarities = candidates.map(({ tag }) => measureSimilarity(tag, logged.tag));
  return pending.indexOf(candidates[similarities.indexOf(Math.max(...similarities))]);
}

/** 1 for equal tags, and less than a half for others. */
function measureSimilarity(one: unknown, other: unknown): number {
  if (toCanonicalJson(one) === toCanonicalJson(other)) return 1;
  const [own, others] = [listFeatures(one), listFeatures(other)];
  return sumOf([...own], (feature) => Number(others.has(feature))) / (1 + own.size + others.size);
}

/** A renamed field keeps its value and its position; a moved field keeps its value and its name. */
function listFeatures(tag: unknown): ReadonlySet<string> {
  return new Set(listLeaves(tag).flatMap(({ path, value }, i) => [`=${value}`, `${i}=${value}`, `${path}=${value}`]));
}

interface Leaf {
  /** The names of its fields, without the indexes of lists. */
  readonly path: string;
  readonly value: unknown;
}

function listLeaves(value: unknown, path = ''): readonly Leaf[] {
  if (value === undefined) return [];
  if (typeof value !== 'object' || value === null) return [{ path, value }];
  if (Array.isArray(value))
    return value.length === 0 ? [{ path, value }] : value.flatMap((each) => listLeaves(each, path));
  return Object.entries(value).flatMap(([key, part]) => listLeaves(part, `${path}.${key}`));
}
