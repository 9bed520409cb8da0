/** How well a guessed key matches a key of the schema: by its spelling, or by its words. */
import { distance } from 'fastest-levenshtein';
import { sumOf } from '../../base/collections.ts';
import { normalizeName } from '../errors/nearest.ts';

/** Scores. A match by words has at most 1, and one below `LIKELY` is not worth showing. */
export const SAME = 2;
export const MISSPELT = 1.5;
export const SYNONYM = 0.8;
/** Most of the match is in the name, not in the description. */
export const CLOSE = 0.7;
export const LIKELY = 0.4;

export interface Similarity {
  readonly score: number;
  /** Whether no word is lost or added. Either changes the meaning: `files` is not `filesPerNode`. */
  readonly isComplete: boolean;
}

export function similarity(guess: string, name: string, description: string): Similarity {
  const [one, other] = [guess, name].map(normalizeName);
  if (one === other) return { score: SAME, isComplete: true };
  if (isMisspelt(one, other)) return { score: MISSPELT, isComplete: true };
  // A description gives the symbol of the literature in brackets: (m).
  if (description.includes(`(${guess})`)) return { score: CLOSE, isComplete: true };
  const [words, named, described] = [guess, name, description].map(splitWords);
  const scores = words.map((word) =>
    Math.max(matchWord(word, named), word.length > 2 ? matchWord(word, described) / 2 : 0),
  );
  const mean = sumOf(scores, (score) => score) / Math.max(1, scores.length);
  const unmatched = named.filter((word) => matchWord(word, words) === 0);
  const isByName = unmatched.length < named.length;
  // Of two names with all the words, the shorter one is better.
  const score = isByName ? mean - 0.1 * unmatched.length : mean;
  const isComplete = !scores.includes(0) && !(isByName && unmatched.some((word) => word.length > 2));
  const isGarbled = words.length === 1 && one.length > 6 && one[0] === other[0] && distance(one, other) === 2;
  return { score: isGarbled ? Math.max(score, CLOSE) : score, isComplete };
}

/** One wrong, missing or extra letter, or two swapped ones. `p97` is not a misspelt `p99`. */
function isMisspelt(one: string, other: string): boolean {
  if (Math.abs(one.length - other.length) > 1) return false;
  const at = [...one].findIndex((letter, i) => letter !== other[i]);
  if (at >= 0 && one.slice(0, at) + one[at + 1] + one[at] + one.slice(at + 2) === other) return true;
  const isOtherNumber = one.replace(/\D/g, '') !== other.replace(/\D/g, '');
  return !isOtherNumber && distance(one, other) === 1 && one.length + other.length > 2;
}

function matchWord(word: string, others: readonly string[]): number {
  if (others.includes(word)) return 1;
  return RELATED.get(word)?.some(({ group }) => others.some((other) => group.includes(other))) ? SYNONYM : 0;
}

/** The stems of the words in a text or in a key such as `fixFingers`. */
function splitWords(text: string): readonly string[] {
  const words =
    text
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z\d]+|[<>=]+/g) ?? [];
  return words.filter((word) => words.length === 1 || !FILLERS.has(word)).map(stem);
}

const FILLERS = new Set(['a', 'the', 'of', 'is', 'are', 'at', 'than', 'per']);

function stem(word: string): string {
  return word.replace(/(?<=.{3})(?<!s)s$/, '').replace(/(?<=.{3})(ation|ence|ency|ent|ing|ed|ie|e|y)$/, '');
}

/** Words of the field that people use for the same thing. They only guide the search for a hint. */
const SYNONYMS = [
  'interval period every often cycle',
  'number count num many size length',
  'node peer process client member user leaf',
  'node by origin source issuer target',
  'from start begin at',
  'at time when',
  'until end stop to',
  'for duration',
  'least min minimum above over more greater gte >= >',
  'most max maximum below under less lte <= <',
  'exactly equals eq = ==',
  'mean average avg',
  'deviation stddev',
  'latency delay',
  'degrade slow',
  'median p50',
  'loss drop',
  'crash kill fail failure',
  'restart recover revive reboot',
  'partition split',
  'between groups sides',
  'lookup search find query',
  'read get fetch',
  'upload put store insert',
  'download get fetch',
  'publish publication post write update broadcast',
  'file resource item',
  'correct success successful succeeded ok found fresh',
  'wrong incorrect',
  'replica replication copies server',
  'coverage informed infected delivered delivery',
  'expiry ttl lifetime',
  'heartbeat ping health',
  'config settings parameters params options',
  'expect expectations assert assertions',
  'faults failures events',
  'workload operations',
  'system protocol',
  'title name description',
].map((group) => group.split(' ').map(stem));

const RELATED = Map.groupBy(
  [
    ...SYNONYMS.flatMap((group) => group.map((word) => ({ word, group }))),
    // Only in this direction, because the key `from` is usually a time.
    { word: 'from', group: ['by', 'node'].map(stem) },
  ],
  ({ word }) => word,
);
