/** The lessons of the course, and what repairs each exercise. */
import { readdirSync, readFileSync } from 'node:fs';
import { createLesson, type Lesson } from '../../../player/lesson/lesson.ts';
import type { SettingValues } from '../../../sim/recording/lesson/progress.ts';
import { readRecording } from '../../../sim/recording/read.ts';

/** The names of its files, in order. */
export const COURSE = readdirSync('scenarios/lessons')
  .filter((file) => /^\d/.test(file))
  .map((file) => file.replace('.recording', ''))
  .sort();

export const fileOf = (name: string) => `scenarios/lessons/${name}.recording`;
export const recordingNamed = (name: string) => readRecording(readFileSync(fileOf(name)), name);
export const lessonNamed = (name: string): Lesson => createLesson(recordingNamed(name), name);

const on = (...traits: readonly string[]): SettingValues =>
  Object.fromEntries(traits.map((name) => [`traits.${name}`, true]));
const each = (key: string, ...values: readonly (string | number)[]) => values.map((value) => ({ [key]: value }));

/** By the number of the lesson: changes that solve its exercise, and changes that do not. */
export const REPAIRS: Readonly<Record<number, { right: readonly SettingValues[]; wrong: readonly SettingValues[] }>> = {
  1: { right: each('script.lookup.node', 45), wrong: each('script.lookup.node', 11, 20, 28, 37, 52, 60) },
  2: { right: each('config.stabilize', '1s', '500ms'), wrong: each('config.stabilize', '2s', '10s', '20s') },
  3: { right: each('config.replicas', 3), wrong: [...each('config.replicas', 2), ...each('config.successors', 5)] },
  4: { right: [on('answersEchoId')], wrong: [on('retriesQueries'), on('reregisters')] },
  5: { right: [on('rehomes')], wrong: [on('pingsPeers'), on('asksAtOnce')] },
  6: {
    right: [...each('config.healthEvery', '2s'), on('goesBackToAgent')],
    wrong: each('config.healthEvery', '10s', '20s'),
  },
  7: { right: [on('idempotencyKeys')], wrong: each('config.clientTimeout', '5s', '10s', '15s') },
  8: {
    right: [...each('config.rumor.k', 3), ...each('config.strategy', 'push-pull')],
    wrong: [...each('config.rumor.k', 2), ...each('config.t2', '1s')],
  },
  9: { right: each('config.suspicion', '75s'), wrong: each('config.suspicion', '10s', '60s', '100s') },
  10: {
    right: [on('failsOver', 'answersEchoId')],
    wrong: [on('failsOver'), on('answersEchoId'), on('failsOver', 'retriesQueries'), on('failsOver', 'reregisters')],
  },
};
