const NAMES: Readonly<Record<string, string>> = { 1: 'heading', 2: 'dim', 31: 'bad', 32: 'good', 33: 'warning' };

/** Makes colours readable, `<bad>1 wrong</>`, and lines that are drawn again: `<again>50%`. */
export function withColourNames(text: string): string {
  return (
    text
      .replaceAll('\r', '<again>')
      .replaceAll('\u001b[K', '')
      // biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes begin with one
      .replace(/\u001b\[(\d+)m/g, (_, code: string) => (code in NAMES ? `<${NAMES[code]}>` : '</>'))
  );
}
