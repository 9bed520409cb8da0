import { expect, test } from 'vitest';
import { exitCodeFor } from '../../../../extensions/study/cli/finish.ts';
import { resultsOf } from '../study-results.ts';

test.each([
  [{}, 0],
  [{ broke: 'a handler threw' }, 1],
  [{ unrepeatable: true }, 3],
])('if one run has %j, the exit code of a study is %i', (marks, code) => {
  const results = resultsOf('repeat: 3\nmeasure: time-outs', (_, seed) => ({
    values: { 'time-outs': 1 },
    ...(seed === 2 && marks),
  }));
  expect(exitCodeFor(results)).toBe(code);
});
