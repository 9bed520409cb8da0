/**
 * The first of the wishes that the page can fulfil. `pt-BR` is fulfilled by `pt`, and `pt` by `pt-BR`.
 * @param wishes the strongest first; null where the reader has none.
 */
export function negotiateLanguage(
  preferences: readonly (string | null)[],
  offered: readonly string[],
): string | undefined {
  const base = (code: string) => code.toLowerCase().split('-')[0];
  return preferences
    .filter((preference) => preference !== null)
    .map(
      (preference) =>
        offered.find((code) => code.toLowerCase() === preference.toLowerCase()) ??
        offered.find((code) => base(code) === base(preference)),
    )
    .find((code) => code !== undefined);
}
