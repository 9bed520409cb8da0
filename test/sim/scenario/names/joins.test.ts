import { expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { scenarioYaml } from '../../../../sim/scenario/syntax/raw.ts';

const RING = 'config: { idBits: 6, ids: [1, 8, 14] }';

function problemsOf(text: string, overrides: readonly string[] = []): string {
  const loaded = loadScenario(text, { file: 'a', systems, overrides, byHand: true });
  return loaded.ok ? '' : formatProblems(loaded.problems);
}

const chord = (lines: string) => `system: chord\nduration: 1m\n${lines}`;

test.each([
  ['script:\n  - { at: 1s, crash: 14 }\n  - { at: 5s, join: 26 }', [], 'a:6:21: script.1.join'],
  ['faults: { at: 5s, join: 26 }', [], 'a:4:25: faults.join'],
  ['hunt: { faults: [{ join: 26 }] }', [], 'a:4:26: hunt.faults.0.join'],
  ['faults: { at: 5s, join: 1 }', ['faults.join=26'], '--set faults.join'],
])('among identifiers, a bare number in %j with %j is refused with both spellings', (lines, overrides, place) => {
  const problems = problemsOf(chord(`${RING}\n${lines}`), overrides);
  expect(problems).toContain(place);
  expect(problems).toMatch(/join: \{ id: 26 \}.*join: \{ count: 26 \}/);
});

test.each([
  `${RING}\nscript: { at: 1s, join: { count: 3 } }`,
  `${RING}\nscript: { at: 1s, join: { id: 3 } }`,
  `${RING}\nscript: { at: 1s, join: 1 }`,
  `${RING}\nfaults: { every: 10s, join: 3 }`,
  'nodes: 3\nscript: { at: 1s, join: 3 }',
])('%j has one reading', (lines) => {
  expect(problemsOf(chord(lines))).toBe('');
});

test('a scenario that a tool saves says that it means a number of peers', () => {
  const text = scenarioYaml({
    system: 'chord',
    duration: '1m',
    config: { ids: [1, 8] },
    faults: [{ at: '1s', join: 2 }],
  });
  expect([text, problemsOf(text)]).toEqual([expect.stringContaining('join: { count: 2 }'), '']);
});
