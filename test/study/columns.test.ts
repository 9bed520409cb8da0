import { expect, test } from 'vitest';
import { runColumns, runsParquet } from '../../cli/study/tables.ts';
import { resultsOf } from '../support/sim/study-results.ts';

test('a factor may have the name of a measure', () => {
  const results = resultsOf('vary: { time-outs: { network.loss: [0, 0.1] } }\nrepeat: 2\nmeasure: time-outs', () => ({
    values: { 'time-outs': 3 },
  }));
  const names = runColumns(results).map(({ name }) => name);
  expect(names).toEqual(['time-outs (varied)', 'seed', 'fingerprint', 'events', 'time-outs']);
  expect(runsParquet(results).length).toBeGreaterThan(100);
});
