import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { MINUTE } from '../../sim/base/time.ts';
import { Simulation } from '../../sim/index.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/load.ts';

test('in news-day, users publish in the minute before each fault, and after it', () => {
  const file = 'scenarios/news-day.yaml';
  const loaded = loadScenario(readFileSync(file, 'utf8'), { file, systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const run = new Simulation(loaded.plan);
  run.run();
  const published = run.history.filter(
    (each) => each.operation.kind === 'publish' && each.judgement?.verdict === 'correct',
  );
  const countIn = (minute: number) => published.filter(({ startUs }) => Math.floor(startUs / MINUTE) === minute).length;
  expect([7, 8, 9, 10, 11, 12].filter((minute) => countIn(minute) < 20)).toEqual([]);
});
