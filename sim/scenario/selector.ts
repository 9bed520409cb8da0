/** Selectors: the processes that a fault, an operation or a rule applies to. */

/** The union of its terms, evaluated when the fault or the operation happens. */
export type Selector = readonly SelectorTerm[];

export type SelectorTerm =
  | NamedTerm
  | AnyTerm
  | { readonly kind: 'all' }
  /** All processes that are not in the other sides: `partition: { between: [ '0-9', rest ] }`. */
  | {
      readonly kind: 'rest';
      /** Only in the engine: the other entries of its list. */
      readonly others?: readonly Selector[];
    }
  /** Only in the engine: what an `any` has drawn. */
  | { readonly kind: 'drawn'; readonly addresses: ReadonlySet<number> };

type NamedTerm =
  /** The first of: a process, a host, an address, a selector of the system, a role, a group, a region. */
  | { readonly kind: 'name'; readonly name: string }
  /** Addresses from … to, inclusive. */
  | { readonly kind: 'range'; readonly from: number; readonly to: number };

/**
 * Live processes, chosen at random when the fault happens. Issuers, the network, churn and
 * supervision choose them once, at the start of the run.
 */
export interface AnyTerm {
  readonly kind: 'any';
  /** A number of processes, or with `isPercent` a percentage of the candidates. */
  readonly count: number;
  readonly isPercent?: true;
  /** The candidates. Default: all. */
  readonly of?: NamedTerm;
}

export const ALL: Selector = [{ kind: 'all' }];

export function hasRest(selector: Selector): boolean {
  return selector.some((term) => term.kind === 'rest');
}

const NAME = /^(?!(?:all|any|rest) )[\p{L}\p{N}_][\p{L}\p{M}\p{N}_.:-]*(?: [\p{L}\p{M}\p{N}_.:-]+)*$/u;
const ANY = /^any(?: +(?:(\d{1,9})|(\d{1,3}(?:\.\d{1,6})?) ?%))?(?: +of +(?!any )(\S.*)| +(\p{L}\S*))?$/u;
/** Without `of`, these words are no names. `selectorHint` says what to write for `any three`. */
const NOT_A_POOL = /^(?:one|two|three|half|of|random|nodes|process|processes)$/;

/** Parses one term of a selector, or returns null. A number may be the name of a process. */
export function parseSelectorTerm(text: string): SelectorTerm | null {
  if (text === 'all' || text === 'rest') return { kind: text };
  const range = /^(\d{1,9}) *- *(\d{1,9})$/.exec(text);
  if (range !== null) {
    const [from, to] = [Number(range[1]), Number(range[2])];
    return from <= to ? { kind: 'range', from, to } : null;
  }
  return parseAny(text) ?? (NAME.test(text) ? { kind: 'name', name: text } : null);
}

/** `any`, `any 3`, `any 30%`, `any 2 of superpeer`, `any superpeer`; null for every other value. */
export function parseAny(value: unknown): AnyTerm | null {
  const parts = typeof value === 'string' ? ANY.exec(value) : null;
  if (parts === null) return null;
  const [, count = '1', percent, name, word = 'all'] = parts;
  if (count === '0' || Number(percent) > 100 || NOT_A_POOL.test(word)) return null;
  const term: AnyTerm = { kind: 'any', count: Number(percent ?? count), ...(percent && { isPercent: true }) };
  const of = parseSelectorTerm(name ?? word);
  if (of?.kind === 'all') return term;
  return of?.kind === 'name' || of?.kind === 'range' ? { ...term, of } : null;
}

const AMOUNTS: Readonly<Record<string, string>> = { one: '1', two: '2', three: '3', half: '50%' };
const NEARLY_ANY =
  /^(?:(?:any|some|random) )*(?:([\d.]+ ?%?|one|two|three|half)(?: |$))?(?:(?:random|of|in|from|the) )*(.*)$/;

/**
 * For a text that asks for random processes in other words, such as `30% of the peers`.
 * @param findPool the name that a word means; null if it means none.
 */
export function selectorHint(text: string, findPool = (word: string): string | null => word): string | null {
  if (!/^(?:any|one|two|three|some) |^\d+ .*[a-z]|^(?:random|half)|%/.test(text)) return null;
  const [, amount = '1', word = ''] = NEARLY_ANY.exec(text) ?? [];
  const pool = /^(?:nodes?|process(?:es)?|random|)$/.test(word) ? 'all' : findPool(word);
  const meant = pool === null ? null : parseAny(`any ${AMOUNTS[amount] ?? amount} of ${pool}`);
  return meant === null
    ? 'write "any 3", "any 30%" (at most 100%), or "any 2 of NAME" with one role, group, region, host or range'
    : `did you mean "${termText(meant)}"?`;
}

/** `0-9, n12, any 3`. */
export function selectorText(selector: Selector): string {
  return selector.map(termText).join(', ');
}

/** The value for a scenario file: one word, or a list. */
export function selectorEntry(selector: Selector): unknown {
  return selector.length === 1 ? termText(selector[0]) : selector.map(termText);
}

function termText(term: SelectorTerm): string {
  switch (term.kind) {
    case 'name':
      return term.name;
    case 'range':
      return `${term.from}-${term.to}`;
    case 'any':
      return `any ${term.count}${term.isPercent ? '%' : ''}${term.of ? ` of ${termText(term.of)}` : ''}`;
    default:
      return term.kind;
  }
}

/** The name in a value of a scenario: `riders` for both `riders` and `any 2 of riders`. */
export function nameIn(value: unknown): string {
  const pool = parseAny(value)?.of;
  return pool === undefined ? String(value) : termText(pool);
}
