/** Students who solve the shipped Chord homework by the definitions of the paper, without a simulation. */

import { createLesson } from '../../../player/lesson/lesson.ts';
import { systems } from '../../../protocols/registry.ts';
import { recordingNamed } from './course.ts';

export const HOMEWORK = recordingNamed('chord-homework');
export const homework = createLesson(HOMEWORK, '', systems.get('chord'));

const SIZE = 64;
/** A whole turn from a node to itself. */
const distance = (from: number, to: number) => (to - from + SIZE) % SIZE || SIZE;

/** The answers by step, from the numbers in the questions. */
export function solveByHand(seed: string): Record<string, string[]> {
  const given = Object.assign({}, ...[0, 1, 2].map((step) => homework.instanceAt(step, seed).values));
  const ids: number[] = given.ids.split(', ').map(Number);
  const successor = (key: number) => ids.find((id) => id >= key % SIZE) ?? ids[0];
  const fingers = (node: number) => [1, 2, 4, 8, 16, 32].map((step) => successor(node + step));
  const route = (node: number, key: number): number[] => {
    const next = fingers(node).findLast((finger) => distance(node, finger) < distance(node, key));
    return next === undefined ? [node, successor(key)] : [node, ...route(next, key)];
  };
  return {
    0: [String(successor(Number(given.key)))],
    1: [fingers(Number(given.node)).join(' ')],
    2: [route(Number(given.start), Number(given.target)).join(' ')],
  };
}
