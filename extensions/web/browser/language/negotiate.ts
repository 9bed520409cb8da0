/**
 * The first preferred language that is offered. `pt-BR` matches `pt`, and `pt` matches `pt-BR`.
 * @param preferences the strongest first; null entries are skipped.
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
