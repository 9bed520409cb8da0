/** The remedy in a warning. */

/** `Try --set config.t2=1s.` @param edits values by their paths in a scenario. */
export function formatAdvice(edits: Readonly<Record<string, string | number>>): string {
  const options = Object.entries(edits).map(([path, value]) => `--set ${path}=${value}`);
  return `Try ${options.join(' ')}.`;
}

/** Rounds an estimate up to one significant digit. */
export function roundUp(value: number): number {
  let unit = 1;
  while (value > 10 * unit) unit *= 10;
  return Math.ceil(value / unit) * unit;
}
