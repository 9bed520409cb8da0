/** Selectors: the processes that a fault, an operation or a rule applies to. */

/** The union of its terms, evaluated when the fault or the operation happens. */
export type Selector = readonly SelectorTerm[];

export type SelectorTerm =
  /**
   * A process or a host of that name, or all processes of that role or of the system's selector, or
   * (if it is all digits) the process with that address, in this order.
   */
  | { readonly kind: 'name'; readonly name: string }
  /** Addresses from … to, inclusive. */
  | { readonly kind: 'range'; readonly from: number; readonly to: number }
  | { readonly kind: 'all' }
  /** All processes that are not in the other sides: `partition: { between: [ '0-9', rest ] }`. */
  | { readonly kind: 'rest' }
  /**
   * That many live processes, chosen at random when the fault happens. Issuers, links, regions and
   * supervision choose them once, at the start of the run.
   */
  | { readonly kind: 'any'; readonly count: number };

export const ALL: Selector = [{ kind: 'all' }];

export function hasRest(selector: Selector): boolean {
  return selector.some((term) => term.kind === 'rest');
}

/** For a text that asks for a share of the processes, or for random ones of a role. */
export function selectorHint(text: string): string | null {
  return /^(?:any|one|some|\d+) .*[a-z]|^(?:random|half)|%/.test(text)
    ? 'no selector takes a percentage, or random processes of one role; write "any 3" for three of all live processes, or list their names'
    : null;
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
      return `any ${term.count}`;
    default:
      return term.kind;
  }
}
