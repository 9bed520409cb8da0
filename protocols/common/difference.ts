type Phrase = (names: string) => string;

/** The names that are not among the others, in linear time. */
export function subtract(names: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others);
  return names.filter((name) => !known.has(name));
}

/** A phrase for the names that a list has lost, and one for those that it has gained. */
export function describeDifference(
  before: readonly string[],
  after: readonly string[],
  phrases: { readonly added: Phrase; readonly removed: Phrase },
): readonly string[] {
  const describe = (all: readonly string[], others: readonly string[], phrase: Phrase) => {
    const names = subtract(all, others);
    return names.length === 0 ? [] : [phrase(names.join(', '))];
  };
  return [...describe(before, after, phrases.removed), ...describe(after, before, phrases.added)];
}
