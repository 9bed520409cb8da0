/** Whether a version of Peerscope, such as `0.2.0`, comes before another one. */
export function isEarlier(version: string, other: string): boolean {
  const [parts, others] = [version, other].map((text) => text.split('.').map((part) => Number.parseInt(part, 10)));
  const index = others.findIndex((part, i) => part !== (parts[i] ?? 0));
  return index >= 0 && (parts[index] ?? 0) < others[index];
}

/** The first version in which scenarios have `version`, and in which some runs changed. */
const WITH_VERSIONS = '0.4.0';

/** Adds a `version` override to a run of an earlier version, so that it replays unchanged. */
export function pinVersion<T extends { readonly engine: string; readonly overrides: readonly string[] }>(run: T): T {
  const { engine, overrides } = run;
  return isEarlier(engine, WITH_VERSIONS) ? { ...run, overrides: [`version=${engine}`, ...overrides] } : run;
}
