/**
 * The run that tests of both UIs show. It has no random numbers and no real system in it, so a frame
 * changes only if the UI does.
 */
import { Simulation } from '../../../sim/index.ts';
import type { LessonDetails } from '../../../sim/recording/lesson/course.ts';
import { type BookmarkText, recordRun } from '../../../sim/recording/recorder.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import type { ControlsOptions } from '../../../tui/controls.ts';
import { loadText } from '../load-text.ts';
import { openDashboard } from './dashboard.ts';
import { diskWith, teaching } from './memory-disk.ts';
import { at, openScenario } from './open-scenario.ts';

/** The greeting at 5 s fails, because greeter-2 is down from 3 s to 9 s. */
export const TOY = `# Shows: greetings while a process is down.
# Look at: the answers.
# Expect: one greeting in vain.
title: Greetings
system: greeters
duration: 20s
nodes: 4
config: { beat: 4s }   # slow, so that the log is short
network: { latency: 20ms }
script:
  - { at: 1s, greet: { node: greeter-0, target: 1 } }
  - { at: 2s, greet: { node: greeter-1, target: 2 } }
  - { at: 5s, greet: { node: greeter-0, target: 2 } }
  - { at: 6s, greet: { node: greeter-3, target: 0 } }
  - { at: 7s, greet: { node: greeter-3, target: 1 } }
  - { at: 7.95s, greet: { node: greeter-1, target: 3 } }
faults: [ { at: 3s, crash: greeter-2 }, { at: 9s, restart: greeter-2 } ]
expect: [ all are up: eventually within 7s of 3s ]
`;

const toy = loadText(TOY);

/** The toy run at its start. */
export const openToy = (changes: Partial<ControlsOptions> = {}) => openScenario(toy, changes);

/** The toy run with beats and a greeting in flight. The process that greets is selected. */
export function openBusyToy(changes: Partial<ControlsOptions> = {}) {
  const run = openToy(changes);
  run.press(...at('8.005s'));
  run.select('greeter-1');
  return run;
}

const STOPS: readonly (readonly [seconds: number, BookmarkText])[] = [
  [
    1.5,
    {
      title: 'A greeting',
      look: 'greeter-0',
      note: 'A process says hello, and the other one answers.\n\nEach message takes 20 ms.',
      ask: 'How many messages are that?',
      choices: [
        { text: 'Two', right: true, because: 'One goes each way.' },
        { text: 'One', because: 'The answer counts too.' },
        { text: 'Four', because: 'Nobody else takes part.' },
      ],
    },
  ],
  [4.5, { title: 'A crash', note: 'One process is down.', panel: 'log' }],
  [
    5.5,
    {
      title: 'In vain',
      ask: 'Who did not answer?',
      choices: { peers: ['greeter-1', 'greeter-2'], right: 'greeter-2' },
    },
  ],
];

/** With an exercise that a patience of 1s solves. */
export const COURSE_DETAILS: LessonDetails = {
  next: { name: 'two', title: 'The second lesson' },
  exercise: {
    task: 'Wait long enough for an answer.',
    change: [{ key: 'config.patience', label: 'Patience', values: ['10ms', '1s'] }],
    seeds: [1, 2],
    hint: 'A greeting takes 80 ms.',
    solved: 'Now the answers come in time.',
    scenario: TOY.replace(/^expect:.*/m, 'expect: [ greetings correct: { at least: 50% } ]'),
  },
};

/** A lesson on the toy run: a question with a list of choices, a note, and a question about a process. */
export function toyLesson(details: LessonDetails = {}): Recording {
  return { ...recordLesson(toy, STOPS), lesson: details };
}

/** A lesson on the first ten seconds of any run. */
export function recordLesson({ plan, scenario }: typeof toy, stops: typeof STOPS): Recording {
  const simulation = new Simulation(plan);
  const positionAt = (seconds: number) => {
    simulation.runUntil(seconds * 1e6);
    return { event: simulation.events, us: seconds * 1e6 };
  };
  const cues = stops.map(([seconds, remark]) => ({ ...positionAt(seconds), remark }));
  const { origin } = diskWith({ scenario });
  return { ...recordRun(plan, origin, cues, positionAt(10), 'stopped'), lesson: {} };
}

/** Opens a lesson, and lets it come to its first stop. */
export function openLesson(recording = toyLesson(), changes: Partial<ControlsOptions> = {}) {
  const { file, text } = recording.scenario;
  const { plan, scenario } = loadText(text, { file, overrides: recording.overrides });
  const harness = openDashboard(plan, { scenario, recordings: teaching(recording, scenario, plan.system), ...changes });
  harness.session.driver.redraw();
  harness.clock.pass(500);
  return harness;
}
