/** The scenarios that ship: all expectations hold, and where a scenario shows a flaw, the variant without it does not. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { MINUTE } from '../../../sim/base/time.ts';
import { Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { isFull } from '../../support/long.ts';

function expectationsOf(name: string, seed: number | null, overrides: readonly string[] = []) {
  const file = `scenarios/${name}.yaml`;
  const text = readFileSync(file, 'utf8');
  const loaded = loadScenario(text, { file, systems, overrides, ...(seed === null ? {} : { seed }) });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  return reportOf(simulation, { title: '', file, overrides }).expectations;
}

const failed = (name: string, seed: number | null, overrides?: readonly string[]) =>
  expectationsOf(name, seed, overrides)
    .filter(({ result }) => result !== 'passed')
    .map(({ text, finding }) => `${text}: ${finding}`);

describe('shipped', () => {
  // Not a lucky seed.
  test.runIf(isFull).each(['news-failover', 'news-double-publish', 'news-two-agents'])(
    '%s with another seed',
    (name) => {
      expect(failed(name, 1234)).toEqual([]);
    },
  );

  test('hardened, no publication is doubled', () => {
    expect(failed('news-double-publish', null, ['variant=hardened']).map((line) => line.split(': ')[0])).toEqual([
      'no publish appears twice',
      'area histories are linearizable',
      'publications duplicate',
    ]);
  });

  test('hardened, two agents agree', () => {
    expect(failed('news-two-agents', null, ['variant=hardened']).map((line) => line.split(': ')[0])).toEqual([
      'no area is served by two nodes',
      'no assignment is overwritten',
    ]);
  });
});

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
