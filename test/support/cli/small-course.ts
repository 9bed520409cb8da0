/** Lessons and a scenario to play with, whose runs have a few dozen events. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readRecording } from '../../../sim/recording/read.ts';
import { sim } from './fake-shell.ts';
import { writeFiles } from './outside.ts';

export const SCENARIO = `# Shows: greetings that time out.
title: Patience
system: greeters
duration: 4s
nodes: 2
config: { patience: 1ms }
network: { latency: 10ms }
script: [{ at: 1500ms, greet: { node: greeter-0, target: 1 } }]
expect: [{ greetings correct: 100% }]
`;

export const PLAY = `${SCENARIO}play:
  controls:
    Patience: { set: config.patience, values: [1ms, 5ms, 1s] }
    Greeters: { set: nodes, values: [2, 3] }
  challenges:
    Crowd: { task: Be many., move: Greeters, goal: { greetings: { at least: 2 } }, solution: { Greeters: 3 } }
    Wait: { task: Get an answer., move: Patience, goal: { greetings correct: 100% }, solution: { Patience: 1s } }
`;

const QUESTION = `  - bookmark: A greeting
    at: 1s
    look: greeter-0
    hide: [way]
    note: "Soon one greets.\\n\\nIt waits for a millisecond."
    ask: Is that enough?
    choices: [{ text: Too short, right: true }, { text: Enough, because: The way is longer. }, { text: Too long, because: It is short. }]
`;
const END = '  - { bookmark: No answer, at: 3s, look: greeter-1, ask: Why? }\n';
const EXERCISE = `exercise:
    task: Get an answer.
    atMost: 1
    seeds: [1]
    change: [{ key: config.patience, values: [1ms, 5ms, 1s] }, { key: nodes, values: [2, 3] }]`;

export const draft = (details: string, moments = QUESTION + END, scenario = SCENARIO) =>
  `peerscope-recording: 1\nfile: patience.yaml\nlesson:\n  ${details}\nmoments:\n${moments}scenario: ${JSON.stringify(scenario)}\n`;

const next = (name: string) => `next: { name: ${name}, title: The lesson ${name} }`;

/** `first` and `second` are the parts of one lesson. */
export const LESSON_DRAFTS = {
  first: draft(`title: Waiting\n  number: 1\n  part: 1\n  minutes: 2\n  ${next('second')}`, QUESTION),
  second: draft(`title: Waiting\n  number: 1\n  part: 2\n  minutes: 3\n  ${next('extra')}\n  ${EXERCISE}`),
  extra: draft('title: More', END),
};

const crash = { kind: 'crash', who: [{ kind: 'name', name: 'greeter-1' }], restartAfterUs: null, guard: false };
/** An injection, as a draft has it. */
export const CRASH = `{ inject: crash, at: 2s, action: '${JSON.stringify(crash)}' }`;

/** An attempt at the exercise of `second`, with the result that a submission claims for it. */
export const claim = (patience: string, passed: boolean) => ({
  values: { 'config.patience': patience, nodes: 2 },
  runs: [{ seed: 1, passed, finding: '', messages: 0 }],
});

/** Writes the lessons into `lessons/`. @returns a function that reads a recording of the folder. */
export async function writeCourse(folder: string, others: Readonly<Record<string, string>> = {}) {
  const drafts = {
    ...Object.fromEntries(Object.entries(LESSON_DRAFTS).map(([name, text]) => [`lessons/${name}`, text])),
    ...others,
  };
  for (const [name, text] of Object.entries(drafts)) {
    writeFiles(folder, { [`${name}.recording`]: text });
    const { code, err } = await sim(['replay', `${name}.recording`, '--rewrite'], { env: { INIT_CWD: folder } });
    if (code !== 0) throw new Error(err);
  }
  return (name: string) => readRecording(readFileSync(join(folder, `${name}.recording`)), name);
}
