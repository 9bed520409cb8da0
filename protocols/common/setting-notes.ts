/** Helps a system to say which of its settings a run does not use. */

/** @param settings for each key of `config`, whether this reason applies to it. */
export function explainUnused(why: string, settings: Readonly<Record<string, boolean>>): Record<string, string> {
  return Object.fromEntries(Object.keys(settings).flatMap((key) => (settings[key] ? [[key, why]] : [])));
}

/** @param holders the number of nodes that have files at the start. */
export function explainCopies(
  { catalogue, copiesPerFile = 0 }: { readonly catalogue?: unknown; readonly copiesPerFile?: number | undefined },
  holders: number,
): Record<string, string> {
  if (catalogue !== undefined) return { copiesPerFile: 'config.catalogue decides' };
  return explainUnused(`lowered to ${holders}, the number of nodes with files`, {
    copiesPerFile: copiesPerFile > holders,
  });
}
