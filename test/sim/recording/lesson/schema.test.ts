/** What is wrong with the choices or the exercise of a lesson, in the words that its author reads. */
import { expect, test } from 'vitest';
import { messageOf } from '../../../support/cli/outside.ts';
import { draftOf } from '../../../support/sim/small-lessons.ts';

const told = (lines: string) =>
  messageOf(() => draftOf(lines))?.replace(/^a:\d+:\d+: invalid recording: /, '') ?? 'right';
const many = (count: number, each: (index: number) => string) =>
  Array.from({ length: count }, (_, i) => each(i)).join();
const RIGHT = '{ text: a, right: true }';
const wrong = (count: number) => many(count, (index) => `{ text: ${index}, because: b }`);

test.each([
  [`[ ${RIGHT}, ${wrong(1)} ]`, 'right'],
  [`[ ${RIGHT}, ${wrong(5)} ]`, 'right'],
  [`[ ${RIGHT} ]`, ': expected at least two choices'],
  [`[ ${RIGHT}, ${wrong(6)} ]`, ': expected at most 6 choices'],
  [`[ ${wrong(2)} ]`, ': expected exactly one choice with `right: true`'],
  [`[ ${RIGHT}, { text: b, right: true } ]`, ': expected exactly one choice with `right: true`'],
  [`[ ${RIGHT}, { peer: a, because: b } ]`, ': expected different choices'],
  [`[ ${RIGHT}, { peer: b, because: b }, { peer: c, because: b } ]`, 'right'],
  [`[ ${RIGHT}, { because: b } ]`, '.1: expected either `text`, or `peer` with the name of a process'],
  [
    `[ ${RIGHT}, { text: b, peer: b, because: b } ]`,
    '.1: expected either `text`, or `peer` with the name of a process',
  ],
  [
    `[ ${RIGHT}, { text: b, right: false } ]`,
    '.1: expected `because`, the reason why this choice is wrong, or `right: true`',
  ],
  [`[ ${RIGHT}, { text: [], because: b } ]`, '.1.text: expected a text'],
  [`[ ${RIGHT}, { text: '', because: b } ]`, '.1.text: Too small: expected string to have >=1 characters'],
  ['{ peers: [ a, b, c, d, e, f ], right: a }', 'right'],
  ['{ peers: [ a, b, c, d, e, f, g ], right: a }', '.peers: Too big: expected array to have <=6 items'],
])('the choices %s', (choices, expected) => {
  const message = told(`moments: [ { bookmark: a, ask: b, choices: ${choices} } ]`);
  expect(message.replace('moments.0.choices', '')).toBe(expected);
});

const KEY = '{ key: a, values: [ 1, 2 ] }';
const keys = (count: number) => many(count, (index) => `{ key: k${index}, values: [ 1, 2 ] }`);

test.each([
  ['change: []', 'change: expected at least one key'],
  [`change: [ ${keys(6)} ]`, 'right'],
  [`change: [ ${keys(7)} ]`, 'change: expected at most 6 keys'],
  [`change: [ ${KEY}, ${KEY} ]`, 'change: expected different keys'],
  [
    'change: [ { key: a=1, values: [ 1, 2 ] } ]',
    'change.0.key: expected a path in the scenario, such as config.stabilize',
  ],
  ['change: [ { key: a, values: [ 1 ] } ]', 'change.0.values: expected at least two values'],
  ['change: [ { key: a, values: [ 1, 1 ] } ]', 'change.0.values: expected different values'],
  ['change: [ { key: a, values: [ 1, [] ] } ]', 'change.0.values.1: expected a string, a number, true or false'],
  ['change: [ { key: a, values: [ 1, 2 ], given: 3 } ]', 'change.0.given: expected one of `values`'],
  [`change: [ ${KEY} ], atMost: 0`, 'atMost: Too small: expected number to be >=1'],
  [`change: [ ${KEY} ], seeds: []`, 'seeds: Too small: expected array to have >=1 items'],
  [`change: [ ${KEY} ], seeds: [ -1 ]`, 'seeds.0: Too small: expected number to be >=0'],
  [`change: [ ${KEY} ], seeds: [ ${many(20, String)} ]`, 'right'],
  [`change: [ ${KEY} ], seeds: [ ${many(21, String)} ]`, 'seeds: Too big: expected array to have <=20 items'],
])('an exercise with %s', (keysOfIt, expected) => {
  const message = told(`moments: []\nlesson: { exercise: { task: a, ${keysOfIt} } }`);
  expect(message.replace('lesson.exercise.', '')).toBe(expected);
});

test('an exercise has five seeds, and a number is a text', () => {
  expect(draftOf(`moments: []\nlesson: { exercise: { task: 52, change: [ ${KEY} ] } }`).lesson?.exercise).toEqual({
    task: '52',
    change: [{ key: 'a', values: [1, 2] }],
    seeds: [1, 2, 3, 4, 5],
  });
});
