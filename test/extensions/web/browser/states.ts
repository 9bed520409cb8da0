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

/** For tests of a whole page. At 4.3 s, messages are in flight. The last lookup comes too soon after the join, and is wrong. */
export const JOINING = `title: A peer joins
system: chord
duration: 100s
config: { idBits: 6, ids: [2, 10, 18, 26, 34, 42, 50, 58], successors: 2, stabilize: 20s, fixFingers: 20s }
network: { latency: 100ms }
script:
  - { at: 4s, lookup: { node: '10', key: 55 } }
  - { at: 4.05s, lookup: { node: '2', key: 45 } }
  - { at: 30s, join: { id: 46, via: '42' } }
  - { at: 33s, lookup: { node: '2', key: 45 } }
expect: [ at least one ring: always ]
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
