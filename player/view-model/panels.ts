/** The names of the dashboard's panels, which a bookmark and `--view` can open. */
import { nearest } from '../../sim/scenario/errors/nearest.ts';

/** `why` opens beside the picture. */
export const MAIN_PANELS: readonly string[] = [
  ...['picture', 'space-time', 'about', 'requests', 'events', 'expectations'],
  ...['log', 'metrics', 'inspector', 'branches', 'why'],
];

/** The layout places these, and `--view` does not take them. */
const OTHER_PANELS: readonly string[] = ['node', 'curves', 'steps', 'story', 'lesson', 'close-up'];

/** Whether a bookmark can name it. */
export const isPanel = (name: string) => [...MAIN_PANELS, ...OTHER_PANELS].includes(name);

/** What was expected in place of an unknown name, and the nearest one. A narrow tab has only a part of its name: "Time". */
export function describeExpectedPanel(name: string): string {
  const meant = nearest(name, MAIN_PANELS) ?? MAIN_PANELS.find((each) => each.includes(name.toLowerCase()));
  return `expected one of ${MAIN_PANELS.join(', ')}${meant === undefined ? '' : `; did you mean ${meant}?`}`;
}
