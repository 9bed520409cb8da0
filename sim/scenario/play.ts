/**
 * The buttons, controls and challenges of a scenario, as plain data. A button injects actions into
 * the run. A control is a choice among overrides, so it starts another run.
 */
import type { Action } from './plan.ts';

export interface Play {
  readonly buttons: readonly PlayButton[];
  /** The operations that a click on a process offers. */
  readonly menu: readonly { readonly label: string; readonly operation: string }[];
  readonly controls: readonly Control[];
  /** Names of measures, as in a study. */
  readonly show: readonly string[];
  readonly challenges: readonly Challenge[];
}

export interface PlayButton {
  readonly label: string;
  readonly action: Action;
}

export interface Control {
  readonly name: string;
  readonly positions: readonly ControlPosition[];
  /** The position that the scenario has with its overrides; null if it has none of them. */
  readonly at: number | null;
}

export interface ControlPosition {
  readonly label: string;
  /** As for `--set`: `config.replicas=3`. */
  readonly edits: readonly string[];
}

export interface Challenge {
  readonly title: string;
  readonly task: string;
  /** The edits that lead from the file to the start. */
  readonly start: readonly string[];
  /** The names of the controls that the student may move. */
  readonly move: readonly string[];
  /** The override that makes the goal the run's expectations: `expect=[…]`. */
  readonly goal: string;
  /** The edits that lead from the start to a solution. */
  readonly solution: readonly string[];
}

export const pathOf = (edit: string) => edit.split('=')[0].trim();

function withoutPaths(overrides: readonly string[], edits: readonly string[]): readonly string[] {
  const paths = new Set(edits.map(pathOf));
  return overrides.filter((override) => !paths.has(pathOf(override)));
}

const editsOf = ({ positions }: Control) => positions.flatMap(({ edits }) => edits);

/**
 * The overrides with a control at another position. Of the previous position's edits, only those
 * that other controls share remain.
 */
export function moveControl(
  overrides: readonly string[],
  { controls }: Play,
  control: number,
  position: number,
): readonly string[] {
  const { edits } = controls[control].positions[position];
  const own = withoutPaths(editsOf(controls[control]), controls.toSpliced(control, 1).flatMap(editsOf));
  return [...withoutPaths(overrides, [...own, ...edits]), ...edits];
}

/** The overrides with all controls as in the file, and then these edits. */
export function resetControls(
  overrides: readonly string[],
  play: Play,
  edits: readonly string[] = [],
): readonly string[] {
  return [...withoutPaths(overrides, play.controls.flatMap(editsOf)), ...edits];
}
