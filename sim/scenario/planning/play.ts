/** Makes the buttons, controls and challenges of `play:`, and checks their names against each other. */
import type { System } from '../../contract/system.ts';
import { describeValue } from '../errors/problem.ts';
import { availableMeasures } from '../language/measures.ts';
import type { PlaySettings } from '../language/play.ts';
import type { Challenge, Control, Play, PlayButton } from '../play.ts';
import { reportUnknownMeasure } from '../recovery/measures.ts';
import type { Path } from '../syntax/tree.ts';
import { type ActionSettings, checkAim, toActions } from './actions.ts';
import type { ScenarioDraft } from './draft.ts';

type ControlSettings = NonNullable<PlaySettings['controls']>[string];
type ChallengeSettings = PlaySettings['challenges'][string];

export function planPlay(settings: PlaySettings, system: System, draft: ScenarioDraft): Play {
  const controls = Object.entries(settings.controls ?? {}).map(([name, control]) => planControl(name, control, draft));
  const measures = availableMeasures(system);
  for (const [index, name] of settings.show.entries()) {
    if (!measures.has(name)) reportUnknownMeasure(name, ['play', 'show', index], system, draft.problems);
  }
  const challenges = Object.entries(settings.challenges).map(([title, challenge]) =>
    planChallenge(title, challenge, controls, draft),
  );
  const buttons = Object.entries(settings.buttons).map(([label, entry]) =>
    planButton(label, entry as ActionSettings, system, draft),
  );
  const menu = Object.entries(settings.menu).map(([label, operation]) => ({ label, operation }));
  const operations = Object.keys(system.operations);
  for (const { label, operation } of menu) {
    if (!operations.includes(operation))
      draft.problems.unknown(['play', 'menu', label], 'operation', operation, operations);
  }
  if (controls.length + buttons.length + menu.length === 0)
    draft.contradiction(['play'], 'at least one of `controls`, `buttons` and `menu`');
  return { buttons, menu, controls, show: settings.show, challenges };
}

function planButton(label: string, entry: ActionSettings, system: System, draft: ScenarioDraft): PlayButton {
  const path = ['play', 'buttons', label];
  const [action, ...more] = toActions(entry, path, system, draft);
  if (more.length > 0) draft.contradiction([...path, action.kind], 'one group for each button');
  checkAim(action, [...path, action.kind], system, draft);
  return { label, action };
}

function planControl(name: string, { set = [], values }: ControlSettings, draft: ScenarioDraft): Control {
  const path = ['play', 'controls', name];
  const paths = [set].flat();
  if (paths.length === 0 && values.some((value) => typeof value !== 'object'))
    draft.contradiction(path, '`set` with the path of a setting, such as config.stabilize');
  const all = values.map((value) =>
    typeof value === 'object'
      ? { label: String(value.label), changes: Object.entries(value.set) }
      : { label: String(value), changes: paths.map((key) => [key, value] as const) },
  );
  for (const [index, { label }] of all.entries()) {
    if (all.findIndex((other) => other.label === label) < index)
      draft.problems.value([...path, 'values', index], describeValue(label), 'each value only once');
  }
  const isWritten = ([key, value]: readonly [string, unknown]) =>
    toYamlValue(draft.written(key.split('.')) ?? null) === toYamlValue(value);
  // Prefers the most specific position, such as one with a variant and one of its settings.
  const [fitting] = all
    .filter(({ changes }) => changes.every(isWritten))
    .sort((a, b) => b.changes.length - a.changes.length);
  return {
    name,
    positions: all.map(({ label, changes }) => ({
      label,
      edits: changes.map(([key, value]) => `${key}=${toYamlValue(value)}`),
    })),
    at: fitting === undefined ? null : all.indexOf(fitting),
  };
}

/** Without quotes where none are needed, because people read overrides in URLs and reports. */
function toYamlValue(value: unknown): string {
  const isBare = typeof value === 'string' && /^\w[\w./%]*$/.test(value);
  return isBare ? value : JSON.stringify(value);
}

function planChallenge(
  title: string,
  settings: ChallengeSettings,
  controls: readonly Control[],
  draft: ScenarioDraft,
): Challenge {
  const path = ['play', 'challenges', title];
  const names = controls.map(({ name }) => name);
  const move = [settings.move ?? names].flat();
  for (const [index, name] of move.entries()) {
    const here = [...path, 'move', ...(Array.isArray(settings.move) ? [index] : [])];
    if (!names.includes(name)) draft.problems.unknown(here, 'control', name, names);
  }
  for (const name of Object.keys(settings.solution)) {
    if (names.includes(name) && !move.includes(name))
      draft.problems.key(
        [...path, 'solution', name],
        describeValue(name),
        `a control that may move: ${move.join(', ')}`,
      );
  }
  if ([settings.goal].flat().length === 0) draft.contradiction([...path, 'goal'], 'at least one expectation');
  return {
    title,
    task: settings.task,
    start: editsFor(settings.start, controls, [...path, 'start'], draft),
    move,
    goal: `expect=${JSON.stringify(draft.written([...path, 'goal']))}`,
    solution: editsFor(settings.solution, controls, [...path, 'solution'], draft),
  };
}

/** The edits that put controls at these values. */
function editsFor(
  values: ChallengeSettings['start'],
  controls: readonly Control[],
  path: Path,
  { problems }: ScenarioDraft,
) {
  const names = controls.map(({ name }) => name);
  return Object.entries(values).flatMap(([name, value]) => {
    const { positions } = controls[names.indexOf(name)] ?? {};
    const labels = positions?.map(({ label }) => label) ?? [];
    const position = positions?.[labels.indexOf(String(value))];
    if (positions === undefined) problems.name([...path, name], 'control', name, names);
    else if (position === undefined) problems.unknown([...path, name], 'value', String(value), labels);
    return position?.edits ?? [];
  });
}
