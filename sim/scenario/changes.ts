/** The changes to its scenario that make a branch of a run: "what if it had another setting, or lacked a fault?" */

export interface ScenarioChange {
  /** The edits, as for `--set`. Empty if it only leaves out an injection, which is not in the scenario. */
  readonly set: readonly string[];
  /** The fault that it leaves out, such as `crash n3 at 10s`. Missing for a setting. */
  readonly without?: string | undefined;
  /** The time at which the user asked for it. A replay opens the branch there. */
  readonly askedUs: number;
}

/** `config.fanout=4`, or `without crash n3 at 10s`. */
export function describeChange({ set, without }: ScenarioChange): string {
  return without === undefined ? set.join(' ') : `without ${without}`;
}

export function listOverrides(changes: readonly ScenarioChange[] = []): readonly string[] {
  return changes.flatMap(({ set }) => set);
}
