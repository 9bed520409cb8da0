/**
 * Some questions of the lessons offer changes as their choices. Here each choice is run, and only
 * the one that the lesson marks may reach the goal of the question. `course.full.test.ts` has the
 * questions that compare numbers.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { retries } from '../../../docs/examples/famous/retry-storm/retries.ts';
import { createLesson } from '../../../player/lesson/lesson.ts';
import { Simulation } from '../../../sim/index.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { loadText, SYSTEMS } from '../../support/load-text.ts';
import { COURSE, fileOf } from '../../support/sim/course.ts';

const systems = new Map([...SYSTEMS, ['retries', retries]]);
const lesson = (start: string) => fileOf(COURSE.find((name) => name.startsWith(start)));

/**
 * `goal` is an expectation, and `given` has the overrides that all choices share.
 * A choice has the overrides of one or more runs, and is right if all of them reach the goal.
 */
const QUESTIONS = [
  {
    file: lesson('02'),
    ask: 'What makes this time shorter?',
    given: ['script.1.at=15.9s'],
    goal: 'lookups correct: 100%',
    choices: {
      'More frequent stabilization': [['config.stabilize=500ms']],
      // The disks of this run take no time already.
      'A faster disk': [[]],
      'More fingers': [['config.idBits=12']],
    },
  },
  {
    file: lesson('05'),
    ask: 'What would have saved them?',
    goal: 'no peer goes dark: always',
    choices: {
      'Switching to another superpeer': [['traits.rehomes=true']],
      'A quicker restart': [['supervise.0.after=1s']],
      'More superpeers': [['config.superpeers=4']],
    },
  },
  {
    file: lesson('06'),
    ask: 'What would have helped?',
    given: ['duration=3m'],
    goal: 'failed operations: 0',
    choices: {
      'Asking the agent again': [['traits.goesBackToAgent=true']],
      'More retries': [['config.giveUpAfter=1m']],
      'A third service': [['participants.commission3={ role: node, host: laptop3 }']],
    },
  },
  {
    file: lesson('06'),
    ask: 'Which crash stops everything?',
    given: ['participants.ben={ subscriptions: [sport] }'],
    goal: 'readings correct: 0%',
    choices: {
      'That of the database': [['faults={ at: 13s, crash: database }', 'duration=3m']],
      'That of one service': [[]],
      'That of a reader': [['faults={ at: 13s, crash: ben }']],
    },
  },
  {
    file: lesson('07'),
    ask: 'Is the problem solved?',
    goal: 'publications correct: 100%',
    choices: {
      'Yes, five seconds are enough': [['config.clientTimeout=5s', 'faults.0.degrade.latency=2s']],
      'Yes, if no client retries': [['config.giveUpAfter=1s']],
    },
    otherwise: 'No',
  },
  {
    file: lesson('09'),
    ask: 'Which timeout guarantees that n0 never suspects a live peer?',
    given: ['faults.1.isolate.for=90s'],
    goal: 'no false suspicion: always',
    choices: { '10 seconds': [['config.suspicion=10s']], '75 seconds': [['config.suspicion=75s']] },
    otherwise: 'No timeout is long enough',
  },
  {
    file: lesson('10-which-one-2'),
    ask: 'Which one process does every request need?',
    given: ['config.standby=false', 'traits.promotesStandby=false', 'duration=2m'],
    goal: 'readings correct: 0%',
    choices: {
      'The database': [['faults={ at: 5s, crash: database }']],
      'A service': [['faults={ at: 5s, crash: commission1 }']],
      'A user': [['faults={ at: 5s, crash: user1 }']],
    },
  },
  {
    file: 'docs/examples/famous/retry-storm/retry-storm.recording',
    ask: 'Which change breaks the feedback loop?',
    goal: 'answers in time: stable within 10s of the last fault',
    choices: {
      'Retry only while most requests succeed': [['traits.hasRetryBudget=true']],
      'Give the server a longer queue': [['config.queueLimit=10000']],
      // The timeout is a constant. To double the other times has the same effect as to halve it.
      'Use a shorter timeout': [['config.work=200ms', 'workload.0.get.every=400ms', 'faults.1.pause.for=4s']],
    },
  },
];

function openStep(file: string, ask: string) {
  const recording = readRecording(readFileSync(file), file);
  const reaches = (goal: string, overrides: readonly string[]) => {
    const all = [...recording.overrides, ...overrides, `expect={ ${goal} }`];
    const simulation = new Simulation(loadText(recording.scenario.text, { systems, overrides: all }).plan);
    simulation.run();
    const [{ result }] = reportOf(simulation, { file, overrides: all }).expectations;
    expect(result).not.toBe('undecided');
    return result === 'passed';
  };
  const step = createLesson(recording, file).stops.find((each) => each.ask?.trim() === ask);
  return { ...step, reaches, marked: step.choices.filter(({ right }) => right).map(({ text }) => text) };
}

test.each(QUESTIONS)('only the marked choice of $ask reaches its goal', (question) => {
  const { file, ask, given = [], goal, choices, otherwise = [] } = question;
  const step = openStep(file, ask);
  expect(Object.keys(choices).concat(otherwise).sort()).toEqual(step.choices.map(({ text }) => text).sort());
  const right = Object.keys(choices).filter((text) =>
    choices[text].every((overrides) => step.reaches(goal, [...given, ...overrides])),
  );
  expect(right.length > 0 ? right : [otherwise]).toEqual(step.marked);
});

test('with two replicas, two crashes lose a file only if the peers are neighbours', () => {
  const { reaches, marked, note } = openStep(lesson('03'), 'Each file has two replicas. Are two crashes harmless?');
  // A student counts the owner's copy only if the note says so.
  const given = ['variant=paper', `config.replicas=${note.includes("including the owner's") ? 2 : 3}`];
  const isHarmless = (peers) => reaches('no stored key lost: always', [...given, `faults.0.crash=[${peers}]`]);
  expect([isHarmless('34, 42'), isHarmless('34, 50'), marked]).toEqual([false, true, ['Not if they are neighbours']]);
});
