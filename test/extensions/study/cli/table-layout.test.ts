import { expect, test } from 'vitest';
import { paletteFor } from '../../../../cli/shell/terminal.ts';
import { summarize } from '../../../../extensions/study/cli/summary.ts';
import { tableLines } from '../../../../extensions/study/cli/table-layout.ts';
import { resultLines } from '../../../../extensions/study/cli/text.ts';
import { resultsOf } from '../study-results.ts';

const plain = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});
const NAMES = ['mean', 'min', 'p50', 'p90', 'p95', 'p99', 'max'].map((each) => `lookups latency ${each}`);
const LONG = `title: [${'a long label '.repeat(8)}, ${'x'.repeat(100)}]`;

test.each([
  ['three cells', 'nodes: [8, 9, 10]', 3, 2],
  ['long labels', LONG, 2, 1],
  ['long labels and a second factor', `${LONG}, nodes: [8, 9]`, 4, 4],
  ['a large grid', 'nodes: [4, 5, 6, 7, 8], config.successors: [1, 2, 3]', 15, 22],
  ['three factors', 'network.latency: [1ms, 2ms], config.routing: [iterative, recursive], nodes: [8, 9]', 8, 12],
])('with %s, one table has each number and each change, and fits the terminal', (_, vary, cells, changes) => {
  const seen = new Map<string, number>();
  const results = resultsOf(`vary: { ${vary} }\nrepeat: 3\nmeasure: [${NAMES}]`, (set, seed) => {
    seen.set(set, seen.get(set) ?? seen.size);
    return { values: Object.fromEntries(NAMES.map((name) => [name, 100 * 1.06 ** seen.get(set) + seed])) };
  });
  const { columns } = summarize(results);
  for (const count of [1, 2, 7])
    for (const width of [60, 80, 120]) {
      const lines = tableLines(columns.slice(0, count), plain, width);
      const found = [/^ +─+$/gm, /±/g, /\+[\d.]+%|×/g].map((pattern) => lines.join('\n').match(pattern).length);
      expect(found).toEqual([1, count * cells, count * changes]);
      expect(lines.filter(({ length }) => length > width)).toEqual([]);
    }
});

test('a narrow table does not break a short word in a label', () => {
  const study = 'vary: { title: [partition, crash-single], config.routing: [iterative, recursive] }\nrepeat: 3';
  const results = resultsOf(`${study}\nmeasure: path length`, (set, seed) => ({
    values: { 'path length': set.length + seed },
  }));
  for (let width = 50; width <= 80; width++)
    expect(tableLines(summarize(results).columns, plain, width).join('\n')).toContain('crash-single');
});

test.each([
  'nodes: [8, 9]',
  'nodes: [8, 9, 10]',
  'config.stabilize: [1s, 2s, 4s, 8s]',
  'nodes: [4, 5, 6, 7, 8, 9]',
  'config.routing: [iterative, recursive], nodes: [8, 9]',
  'config.routing: [iterative, recursive], config.stabilize: [1s, 5s, 20s]',
])('with %s, a screen of 24 lines shows each of eight default measures, and the answer', (vary) => {
  const names = [...NAMES, 'lookups correct'];
  const cells = new Map<string, number>();
  const results = resultsOf(`set: { measure.metrics: [${NAMES}] }\nvary: { ${vary} }\nrepeat: 5`, (set, seed) => {
    cells.set(set, cells.get(set) ?? cells.size);
    const times = NAMES.map((name, rank) => [name, 1e5 * (1 + rank * cells.get(set)) + 777 * seed]);
    return { values: { ...Object.fromEntries(times), 'lookups correct': 1, 'lookups judged': 1_000 } };
  });
  // The command adds a line that names the page.
  const [table, answer] = resultLines(results, plain, 80).slice(-23).join('\n').split('Answer:');
  expect(table).toMatch(/(nodes|stabilize).*\n(.*\n)? +─/);
  expect(names.filter((name) => !table.includes(name.split(' ').at(-1)))).toEqual([]);
  expect(answer).toContain('latency max');
});

test('the terminal has two warnings above the table, and counts the others', () => {
  const results = resultsOf('repeat: 1\nmeasure: members', () => ({ values: { members: 1 } }));
  results.notes.push('One.', 'Two.', 'Three.');
  expect(resultLines(results, plain, 80).join('\n')).toMatch(/! One.\n.*! Two.\n.*1 more warning.\s+members /);
});
