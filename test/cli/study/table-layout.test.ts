import { expect, test } from 'vitest';
import { paletteFor } from '../../../cli/shell/terminal.ts';
import { summarize } from '../../../cli/study/summary.ts';
import { tableLines } from '../../../cli/study/table-layout.ts';
import { resultsOf } from '../../support/sim/study-results.ts';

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
    return { values: Object.fromEntries(NAMES.map((name) => [name, 100 + seen.get(set) + seed])) };
  });
  const { columns } = summarize(results);
  for (const count of [1, 2, 7])
    for (const width of [60, 80, 120]) {
      const lines = tableLines(columns.slice(0, count), plain, width);
      const found = [/^ +─+$/gm, /±/g, /\+[\d.]+%/g].map((pattern) => lines.join('\n').match(pattern).length);
      expect(found).toEqual([1, count * cells, count * changes]);
      expect(lines.filter(({ length }) => length > width)).toEqual([]);
    }
});
