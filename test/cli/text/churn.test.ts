import { expect, test } from 'vitest';
import { churnLines } from '../../../cli/text/churn.ts';
import { linesOf } from './sections.ts';

test('churn, with a warning for those that could not join', () => {
  const quiet = { line: null, joins: 0, returns: 0, leaves: 0, crashes: 0, notJoined: 0 };
  const churn = [quiet, { line: 7, joins: 1200, returns: 3, leaves: 1, crashes: 2, notJoined: 1 }];
  expect(linesOf(churnLines, { churn: [...churn, { ...quiet, notJoined: 2 }] })).toEqual([
    '  0 joined, 0 left, 0 crashed',
    '  line 7: 1,200 joined, 3 came back, 1 left, 2 crashed',
    '<warning>  ! 1 process could not join</>',
    '  0 joined, 0 left, 0 crashed',
    '<warning>  ! 2 processes could not join</>',
  ]);
});
