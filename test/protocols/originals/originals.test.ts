/** The variant `described` against the original programs. `experiment.ts` describes the method. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { chord } from './chord.ts';
import { type Experiment, runExperiment } from './experiment.ts';
import { gossip } from './gossip.ts';
import { news } from './news.ts';
import { supernode } from './supernode.ts';
import { superpeer } from './superpeer.ts';

const ORIGINALS = [supernode, chord, superpeer, news, gossip];

const listDifferences = ({ steps }: Experiment) => steps.flatMap(({ observed }) => observed?.difference ?? []);
const agrees = (experiment: Experiment) => listDifferences(experiment).length === 0;

describe.each(ORIGINALS)('$system', (original) => {
  test.each(original.experiments)("$name: each result is the program's, or differs as stated", (experiment) => {
    const results = runExperiment(original, experiment);
    expect(results).not.toEqual([]);
    for (const { step, observed, result } of results) {
      const { program, difference } = observed;
      if (difference !== undefined) expect.soft(result, `${step} no longer differs`).not.toBe(program);
      expect.soft(result, step).toBe(difference?.model ?? program);
    }
  });
});

test('the results page counts the experiments of each system', () => {
  const page = readFileSync('docs/explanation/results.md', 'utf8');
  for (const { system, experiments } of ORIGINALS) {
    const row = new RegExp(`^\\| \\[${system}\\]\\S+ \\| (\\d+) \\| (\\d+) \\|`, 'm').exec(page);
    expect(row?.slice(1).map(Number), system).toEqual([experiments.length, experiments.filter(agrees).length]);
  }
});

test('the results page says in how many experiments the model agrees', () => {
  const all = ORIGINALS.flatMap(({ experiments }) => experiments);
  const page = readFileSync('docs/explanation/results.md', 'utf8');
  expect(page).toContain(`in ${all.filter(agrees).length} of ${all.length} experiments`);
});
