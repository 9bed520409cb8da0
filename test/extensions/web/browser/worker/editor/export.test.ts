import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { exportScenario } from '../../../../../../extensions/web/browser/worker/editor/export.ts';
import { runData } from '../../../../../../extensions/web/page/html.ts';

const save = (text: string, seed: string | null, ...overrides: string[]) =>
  exportScenario({ run: runData({ file: 'a.yaml', text }, { seed, overrides }) });

test.each(['chord', 'gossip', 'news', 'supernode', 'superpeer'])(
  'a seed changes one line of the starter of %s',
  (name) => {
    const text = readFileSync(`scenarios/start/${name}.yaml`, 'utf8');
    expect(save(text, '77')).toBe(text.replace(/^seed: \d+/m, 'seed: 77'));
  },
);

test.each([
  ['a:   1  # one\n# b: 2\n', 'a:   1  # one\ntraits: { x: true }\n# b: 2\n'],
  ['a:\n    - b: 1 # c\n    # d\n# e\n', 'a:\n    - b: 1 # c\ntraits: { x: true }\n    # d\n# e\n'],
  ['traits:\n    y: false   # why\na: 0010\n', 'traits:\n    y: false   # why\n    x: true\na: 0010\n'],
  ['traits: {x: false}   # why', 'traits: {x: true}   # why'],
  ['traits: { y: false }\n', 'traits: { y: false, x: true }\n'],
  ['traits: {}\n', 'traits: {x: true}\n'],
  ['traits:\na:  1\n', 'traits: { x: true }\na:  1\n'],
  ['a:  1\r\n', 'a:  1\r\ntraits: { x: true }\r\n'],
  ['workload:  [lookup: 5/s]\n', 'workload:  [lookup: 5/s]\ntraits: { x: true }\n'],
  ['a:  |\n  b\n', 'a:  |\n  b\ntraits: { x: true }\n'],
])('a trait goes into %j', (text, saved) => {
  expect(save(text, null, 'traits.x=true')).toBe(saved);
});

test('a seed that is no plain number stays a text', () => {
  expect(save('a: 1\n', '007')).toBe('a: 1\nseed: "007"\n');
});

test('an override removes a line, and changes one use of an alias', () => {
  expect(save('a:  1\nb: 2 # two\nc:  3\n', null, 'b=')).toBe('a:  1\nc:  3\n');
  expect(save('a: &x { k: 1 }\nb: *x\n', null, 'a.k=2')).toBe('a: { k: 2 }\nb: { k: 1 }\n');
});

test('a text with a syntax error keeps the seed and the traits', () => {
  expect(save('seed: 1 # s\nnodes: [4', '7', 'traits.x=true', 'traits.y=false')).toBe(
    'seed: 7 # s\nnodes: [4\ntraits: { x: true, y: false }\n',
  );
  expect(save('traits: { y\n', null, 'traits.x=true')).toBe(
    'traits: { y\n# Not applied, because of a syntax error: traits.x=true\n',
  );
});
