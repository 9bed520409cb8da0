/** States of the web UI from small runs, which a test then changes. */

import { toPageState } from '../../../../extensions/web/browser/worker/page-state.ts';
import type { DashboardHarness } from '../../../support/ui/dashboard.ts';
import { at, openScenario } from '../../../support/ui/open-scenario.ts';
import { COURSE_DETAILS, openLesson, toyLesson } from '../../../support/ui/toy.ts';

export const RING = `title: A small ring
system: chord
nodes: 4
duration: 100s
config: { idBits: 6 }
network: { latency: 100ms }
script: [ { at: 1s, lookup: { node: n0, key: 30 } }, { at: 2s, lookup: { node: n1, key: 9 } } ]
`;

export const stateOf = ({ session }: Pick<DashboardHarness, 'session'>, filter = '') =>
  toPageState(session.getSnapshot(), filter);

/** For the gestures on a ring, which the toy system lacks. One lookup is answered, and one is on its way. */
export function ring() {
  const run = openScenario(RING);
  run.press(...at('2.05s'));
  run.select('n1');
  return run;
}

/** The toy lesson with an exercise, at its first stop and at its exercise. */
export function lessonStates() {
  const run = openLesson(toyLesson(COURSE_DETAILS));
  const first = stateOf(run);
  run.session.act({ kind: 'lesson', step: { kind: 'goTo', stop: 3 } });
  return { first, atExercise: stateOf(run) };
}

export const RUN = {
  engine: '9.0.0',
  scenario: { file: 'folder/ring.yaml', text: RING },
  seed: null,
  overrides: [],
  recording: null,
  event: null,
  fingerprint: null,
};
