import { expect, test } from 'vitest';
import { splitParagraphs } from '../../../player/lesson/note.ts';

const LONG = 'A supernode knows the files of its own nodes. If it lacks a file, it asks';

test.each([
  ['nothing', ' \n', []],
  ['paragraphs', '\na\n \n\nb \n', ['a', 'b']],
  ['wrapped prose', `${LONG}\nall others.`, [`${LONG} all others.`]],
  ['short lines', '1: 9, 14\n2: 10, 14', ['1: 9, 14\n2: 10, 14']],
  ['indentation', `${LONG}\n    x = 1\n\n  y = 2`, [`${LONG}\n    x = 1`, '  y = 2']],
  ['a wide table', `i  ${LONG}\nj  ${LONG}`, [`i  ${LONG}\nj  ${LONG}`]],
  ['a list', `${LONG}:\n${LONG}\n- b`, [`${LONG}:\n${LONG}\n- b`]],
  ['a long list', `9. ${LONG}\n10. b`, [`9. ${LONG}\n10. b`]],
  ['tabs', 'i\tstart\n10\t9', ['i   start\n10  9']],
])('the paragraphs of a note with %s', (_, note, paragraphs) => {
  expect(splitParagraphs(note)).toEqual(paragraphs);
});
