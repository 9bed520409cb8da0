/** The content of a file is added to a scenario in any form of YAML. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { withData } from '../../../../sim/scenario/data/data.ts';

const CONTENT = '  x: "1"\n\ty\t';

test.each([
  ['a block', 'a: 1\nb: [2]\n\n'],
  ['a block that ends with dots', '---\na: 1\nb: [2]\n...\n# The end.\n'],
  ['an indented block', '  a: 1\n  b: [2]'],
  ['JSON in one line', '{"a": 1, "b": [2]}'],
  ['JSON in several lines', '{\n\t"a": 1,\n\t"b": [\n\t\t2\n\t]\n}\n'],
  ['a flow map with a last comma and comments', '{ a: 1, b: [2], # two }\n} # }\n...\n'],
])('%s', (_, scenario) => {
  const { data, ...own } = parse(withData(scenario, { 'a b': `${CONTENT}\n\n`, c: '1' }));
  expect(own).toEqual({ a: 1, b: [2] });
  expect(Object.keys(data)).toEqual(['a b', 'c']);
  expect(data['a b'].replace(/\n$/, '')).toBe(CONTENT);
});

test('the lines of the scenario keep their numbers', () => {
  expect(withData('# Head.\na: 1\n\n', { c: '1' })).toMatch(/^# Head.\na: 1\ndata:\n/);
  expect(withData('a: 1\n\n', {})).toBe('a: 1\n\n');
});
