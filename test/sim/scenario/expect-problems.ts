/**
 * What people get wrong in a scenario, and what they are told: place, path, what was found, what was expected, and in
 * brackets the hint. Each mistake stands in the fourth line and after it, below three lines that are right; `…` stands
 * for any text.
 */
import { describe, expect, test } from 'vitest';
import { type Problem, problemText } from '../../../sim/scenario/errors/problem.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { systems } from '../../support/systems/echo-system.ts';

const PRELUDE = 'system: echo\nduration: 10m\nnodes: 8\n';

/** Name, text, and each problem in order. */
export type Mistake = readonly [string, string, ...string[]];

export function mistakesIn(subject: string, mistakes: readonly Mistake[]): void {
  // Copies, since the loader keeps the schema of each system: so each file also tests how it is made.
  const own = new Map(Array.from(systems, ([name, system]) => [name, { ...system }]));
  describe(subject, () => {
    test.each(mistakes)('%s', (_name, text, ...expected) => {
      // A key of the prelude that the mistake is about stands there only once.
      const prelude = /^nodes:/m.test(text) ? PRELUDE.replace('nodes: 8\n', '') : PRELUDE;
      expectTold(prelude + text, expected, own);
    });
  });
}

export function expectTold(text: string, expected: readonly string[], known = systems): void {
  const loaded = loadScenario(text, { file: 'a.yaml', systems: known });
  expect(loaded.ok ? 'no problem at all' : loaded.problems.map(told)).toEqual(expected.map(pattern));
}

function told({ line, column, hint, ...problem }: Problem): string {
  return `${line}:${column} ${problemText({ line, column, hint, ...problem })}${hint === null ? '' : ` (${hint})`}`;
}

/** Equal to the text, if `…` may be anything. */
function pattern(text: string): unknown {
  const parts = text.split('…').map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return expect.stringMatching(new RegExp(`^${parts.join('.*')}$`, 'su'));
}
