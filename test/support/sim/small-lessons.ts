/** Small lessons, written as drafts. */
import { createLesson } from '../../../player/lesson/lesson.ts';
import type { Attempt, SettingValues } from '../../../sim/recording/lesson/progress.ts';
import { readRecording } from '../../../sim/recording/read.ts';

export const draftText = (lines: string) => `peerscope-recording: 1\nfile: a.yaml\n${lines}\n`;

export const draftOf = (lines: string) =>
  readRecording(new TextEncoder().encode(draftText(lines)), 'a', { draft: true });

/** @param details the value of `lesson:`. */
export const lessonWith = (stops: readonly string[], details = '{}') =>
  createLesson(draftOf(`scenario: text\nlesson: ${details}\nmoments: [ ${stops.join(', ')} ]`), 'Of the scenario');

export const NOTE = '{ bookmark: Note }';
export const THINK = '{ bookmark: Think, ask: Why? }';
export const PEERS = '{ bookmark: Peers, ask: Who?, choices: { peers: [ a, b, c, d ], right: b } }';
export const LIST = `{ bookmark: List, ask: What?, choices: [
  { text: red, right: true, because: It is. }, { text: green, because: Too cold. }, { peer: n1, because: No colour. } ] }`;
export const TWO =
  '{ bookmark: Two, ask: Is it?, choices: [ { text: y, right: true }, { text: n, because: It is. } ] }';

export const EXERCISE = `exercise: { task: Repair it., atMost: 1, hint: Look., solved: Well done., seeds: [ 7, 8 ], change: [
  { key: size, values: [ 1, 2, 3 ], given: 2 }, { key: on, label: switch, values: [ false, true ] } ] }`;

/** A try in which the seeds 7, 8, … passed or not. */
export const tryWith = (values: SettingValues, ...passed: readonly boolean[]): Attempt => ({
  values,
  runs: passed.map((each, index) => ({ seed: 7 + index, passed: each, finding: `run ${index}`, messages: 1_000 })),
});
