import { expect, test } from 'vitest';
import { paletteFor } from '../../../../cli/shell/terminal.ts';
import { stateAdvice, stateAnswer } from '../../../../extensions/study/cli/answer.ts';
import { summarize } from '../../../../extensions/study/cli/summary.ts';
import { resultLines } from '../../../../extensions/study/cli/text.ts';
import { type NumbersOf, resultsOf } from '../study-results.ts';

function conclude(study: string, numbersOf: NumbersOf) {
  const results = resultsOf(study, numbersOf);
  return [stateAnswer, stateAdvice].map((state) => state(summarize(results), results));
}

const nodesIn = (set: string) => Number(/nodes=(\d+)/.exec(set)[1]);

test.each([
  [[4, 6, 12], '4 hops with nodes 2, 6 hops with 3 (+50%), and 12 hops with 4 (×3)'],
  [[8, 6, 2, 4, 6, 8], '8 hops with nodes 2, 2 hops with 4 (-75%), and 8 hops with 7 (equal)'],
  [[4, 8, 12, 8, 6, 5], '4 hops with nodes 2, 12 hops with 4 (×3), and 5 hops with 7 (+25%)'],
  [[4, undefined], '4 hops with nodes 2, and unknown with 3 (no value, unclear)'],
])('the answer of the sweep %j has its ends and its turning points', (means, text) => {
  const study = `vary: { nodes: [${means.map((_, index) => index + 2)}] }\nrepeat: 5\nmeasure: path length`;
  const texts = conclude(study, (set) => ({ values: { 'path length': means[nodesIn(set) - 2] } }));
  expect(texts).toEqual([`Answer: path length is ${text}.`, '']);
});

test('the answer of two factors shows that one reverses the effect of the other', () => {
  const study = 'vary: { nodes: [2, 3], config.successors: [1, 4] }\nrepeat: 3\nmeasure: path length';
  const [answer] = conclude(study, (set) => ({
    values: { 'path length': nodesIn(set) === 2 ? 10 : set.includes('successors=1') ? 30 : 6 },
  }));
  expect(answer).toContain('×3 from nodes 2 to 3 with config.successors 1 (-40% with config.successors 4)');
  expect(answer).toContain('-80% from config.successors 1 to 4 with nodes 3 (equal with nodes 2)');
});

test.each([
  [undefined, [199, 200, 201]],
  ['10', [120, 150, 180]],
  ['30', [50, 100, 150]],
  ['10', [200]],
])('the advice is --repeat %s from 100 to %j, however noisy another measure is', (runs, after) => {
  const study = `vary: { nodes: [2, 3] }\nrepeat: ${after.length}\nmeasure: [path length, members]`;
  const [, advice] = conclude(study, (set, seed) => ({
    values: nodesIn(set) === 2 ? { 'path length': 100, members: 2 } : { 'path length': after[seed - 1], members: seed },
  }));
  expect(/--repeat (\d+)/.exec(advice)?.[1]).toBe(runs);
});

test('an answer without a change names a measure that has one', () => {
  const study = 'vary: { nodes: [2, 3] }\nrepeat: 5\nmeasure: [path length, members, time-outs]';
  const [answer] = conclude(study, (set) => ({ values: { 'path length': 1, members: nodesIn(set), 'time-outs': 1 } }));
  expect(answer).toMatch(/\(equal\), but members changes \(\+50%\)\.$/);
});

test('an answer with shorter paths says that fewer lookups were correct', () => {
  const study = 'vary: { nodes: [2, 3] }\nrepeat: 5\nmeasure: [path length, members, lookups correct]';
  const [answer] = conclude(study, (set) => {
    const share = nodesIn(set) === 2 ? 1 : 0.5;
    return {
      values: { 'path length': 4 * share, members: nodesIn(set), 'lookups correct': share, 'lookups judged': 900 },
    };
  });
  expect(answer).toMatch(/\(-50%\); lookups correct changes too \(-50 points\)\.$/);
});

test('an answer with a lower latency says that more results name a dead holder', () => {
  const study = 'vary: { nodes: [2, 3] }\nrepeat: 5\nmeasure: [request latency, dead holder rate]';
  const [answer] = conclude(study, (set) => ({
    values: {
      'request latency mean': 9 - nodesIn(set),
      'dead holder rate': nodesIn(set) / 10,
      'dead holder rate count': 900,
    },
  }));
  expect(answer).toMatch(/; dead holder rate changes too \(\+10 points\)\.$/);
});

test('an answer without a change does not pass over a measure that may have one', () => {
  const study = 'vary: { nodes: [2, 3, 4] }\nrepeat: 5\nmeasure: [path length, members, convergence time]';
  const [answer] = conclude(study, (set, seed) => ({
    values: { 'path length': 1, members: 1, 'convergence time': seed === 1 ? 10 ** nodesIn(set) : 1 },
  }));
  expect(answer).toMatch(/; a change in convergence time is unclear\.$/);
});

const DEFAULTS = `set: { measure.metrics: [path length, members, time-outs, maintenance rate, lookups latency p99] }
vary: { nodes: [2, 3] }
repeat: 5
`;
/** From the first cell to the second, each number is multiplied by its factor. The path length is noisy. */
const changeBy = (factors: Record<string, number>) => (set: string, seed: number) => {
  const entries = Object.entries(factors).map(([name, factor]) => [name, 100 * (nodesIn(set) === 2 ? 1 : factor)]);
  const noise = nodesIn(set) === 2 ? 0 : 30 * (seed - 3);
  return { fingerprint: set, values: { 'path length': 100 + noise, ...Object.fromEntries(entries) } };
};
const FACTORS = { members: 1.2, 'time-outs': 0.25, 'maintenance rate': 2, 'lookups latency p99': 1.5 };

test('without a named measure, the answer gives the largest change, and no advice on a noisy one', () => {
  const [answer, advice] = conclude(DEFAULTS, changeBy({ ...FACTORS, 'lookups latency mean': 20 }));
  expect(answer).toMatch(/^Answer: lookups latency mean is .*\(×20\)\.$/);
  expect(answer + advice).not.toMatch(/path length|members|--repeat/);
});

test.each(['measure: path length', 'plot: { y: path length }', 'measure: path length\nplot: { y: members }'])(
  'with %j, the answer and the advice are about the path length, although others change more',
  (keys) => {
    const [answer, advice] = conclude(DEFAULTS + keys, changeBy(FACTORS));
    expect(answer).toMatch(/^Answer: path length is [^:]*$/);
    expect(advice).toMatch(/--repeat .* path length/);
  },
);

test('an answer without a clear change says what it cannot rule out', () => {
  expect(conclude(DEFAULTS, changeBy({}))[0]).toMatch(/no clear change.* path length/);
});

test.each([
  [[4, 4], false],
  [[4, undefined], true],
])('the answer of two factors points to the runs that lack a value: %j', (values, isMarked) => {
  const study = 'vary: { nodes: [2, 3], config.successors: [1, 4] }\nrepeat: 2\nmeasure: path length';
  const [answer] = conclude(study, (_, seed) => ({ values: { 'path length': values[seed - 1] } }));
  expect(answer.includes('caveat')).toBe(isMarked);
});

test.each([
  [0, 5, 'fewer ended'],
  [5, 0, 'more ended'],
  [0, 1, 'unclear'],
  [5, 5, 'unclear'],
])('from %i to %i censored runs of five, the verdict is "%s"', (before, after, verdict) => {
  const [answer, advice] = conclude('vary: { nodes: [2, 3] }\nrepeat: 5\nmeasure: convergence time', (set, seed) =>
    seed <= (nodesIn(set) === 2 ? before : after)
      ? { values: {}, unended: ['convergence time'] }
      : { values: { 'convergence time': seed } },
  );
  expect(answer).toContain(`${verdict}).`);
  expect(advice.includes('longer duration')).toBe(verdict === 'unclear');
});

const LEDGER = `set: { workload: [publishFile: 1/s, request: 1/s] }
vary: { nodes: [2, 3, 4, 5], config.routing: [iterative, recursive] }
repeat: 3`;

/** With more nodes, fewer results are correct. Only one cell has wrong ones. */
function rateRequests(set: string) {
  const [correct, wrong] = [1 - nodesIn(set) / 10, set.includes('nodes=3') && set.includes('recursive') ? 0.25 : 0];
  return {
    values: { 'requests correct': correct, 'requests wrong': wrong, 'requests without a result': 1 - correct - wrong },
  };
}

test('the answer on the shares of the ledger names the cells with the fewest correct and the most wrong results', () => {
  expect(conclude(LEDGER, rateRequests)[0]).toMatch(
    /^Answer: from 50\S* % \(nodes 5, iterative\) to 80\S* % \(nodes 2, recursive\) of the requests are correct, and up to 25\S* % \(nodes 3, recursive\) are wrong\.$/,
  );
});

test('a table that is too long for the screen still has the wrong results of each cell', () => {
  const plain = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});
  const lines = resultLines(resultsOf(LEDGER, rateRequests), plain, 80);
  expect(lines.join('\n')).toMatch(/requests wrong \(%\)\n(.*\n){3} +3 +recursive +25/);
});
