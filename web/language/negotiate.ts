/**
 * The first of the wishes that the page can fulfil. `pt-BR` is fulfilled by `pt`, and `pt` by `pt-BR`.
 * @param wishes the strongest first; null where the reader has none.
 */
export function negotiateLanguage(wishes: readonly (string | null)[], offered: readonly string[]): string | undefined {
  const base = (code: string) => code.toLowerCase().split('-')[0];
  return wishes
    .filter((wish) => wish !== null)
    .map(
      (wish) =>
        offered.find((code) => code.toLowerCase() === wish.toLowerCase()) ??
        offered.find((code) => base(code) === base(wish)),
    )
    .find((code) => code !== undefined);
}
