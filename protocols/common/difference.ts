type Phrase = (names: string) => string;

/** A phrase for the names that a list has lost, and one for those that it has gained. */
export function describeDifference(
  before: readonly string[],
  after: readonly string[],
  phrases: { readonly added: Phrase; readonly removed: Phrase },
): readonly string[] {
  const describe = (all: readonly string[], others: readonly string[], phrase: Phrase) => {
    const known = new Set(others);
    const names = all.filter((name) => !known.has(name));
    return names.length === 0 ? [] : [phrase(names.join(', '))];
  };
  return [...describe(before, after, phrases.removed), ...describe(after, before, phrases.added)];
}
