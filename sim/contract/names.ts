/**
 * Checks the names by which a property selects results and processes. Test runners do not check
 * types, and a property that selects nothing always holds.
 */
import { distance } from 'fastest-levenshtein';

/** For each kind of outcome: the operations that can have it. */
export type OutcomeKinds = Readonly<Record<string, readonly string[] | 'all'>>;

/** The parts of a system that declare those names. */
export interface DeclaredNames {
  readonly name: string;
  readonly roles: object;
  readonly operations: Readonly<Record<string, { readonly step?: boolean }>>;
  readonly judge: { readonly outcomes?: OutcomeKinds };
}

/** One call of `resultsOf`. */
export interface ResultSelection {
  readonly operation: string;
  readonly kind: string | undefined;
  /** Whether the operation had a result, of whatever kind. */
  readonly hasResults: boolean;
}

/** The operations of clients. A step of the protocol has no result. */
export function listOperationNames({ operations }: DeclaredNames): readonly string[] {
  return Object.keys(operations).filter((name) => operations[name].step !== true);
}

/** The kinds of results of an operation; null if the system does not declare them. */
export function listOutcomeKinds({ judge: { outcomes } }: DeclaredNames, operation: string): readonly string[] | null {
  if (outcomes === undefined) return null;
  return Object.keys(outcomes).filter((kind) => outcomes[kind] === 'all' || outcomes[kind].includes(operation));
}

/** @throws TypeError if the system has no such operation, or the operation no such kind of result. */
export function checkResultNames(system: DeclaredNames, operation: string, kind: string | undefined): void {
  checkName(system.name, 'operation', operation, listOperationNames(system));
  if (kind !== undefined) checkName(operation, 'result', kind, listOutcomeKinds(system, operation) ?? [kind]);
}

/** @throws TypeError if the system has no such role. */
export function checkRoleName(system: DeclaredNames, role: string): void {
  checkName(system.name, 'role', role, Object.keys(system.roles));
}

function checkName(owner: string, what: string, name: string, known: readonly string[]): void {
  if (known.includes(name)) return;
  throw new TypeError(`${owner} has no ${what} "${name}"${known.length === 0 ? '' : `, only: ${known.join(', ')}`}`);
}

/**
 * Whether it is that name, apart from case, underscores and one slip: a wrong, missing or extra letter, or two
 * swapped ones. Another first letter makes another word, as in `matches` and `watches`.
 */
export function isMisspelling(found: string, name: string): boolean {
  const [a, b] = [found, name].map((each) => each.toLowerCase().replaceAll('_', ''));
  const sortLetters = (word: string) => [...word].sort().join('');
  return a[0] === b[0] && distance(a, b) <= (sortLetters(a) === sortLetters(b) ? 2 : 1);
}
