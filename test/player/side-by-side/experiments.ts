/** Small experiments, and what a run of its own says about each of their rows. */
import type { Board } from '../../../player/side-by-side/board.ts';
import type { Experiment } from '../../../player/side-by-side/runs.ts';
import { type Plan, Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { type RequestRow, sumRequests } from '../../../sim/report/requests.ts';
import { loadText } from '../../support/load-text.ts';

export const FILES = `
title: Files
system: chord
variant: comparison
duration: 30s
cool-down: 3s
overdue: 2s
participants:
  ana: { host: west-1 }
  ben: { host: west-2 }
  eva: { host: east-1 }
  fay: { host: east-2 }
workload:
  - publishFile: { every: 3s, per: node, from: 4s }
  - request: { every: 500ms, per: node, from: 6s, latest: 6 }
measure: { from: 10s }
`;

export const PARTITION = 'faults={ at: 12s, partition: { between: [rest, [east-1, east-2]], for: 10s } }';

/** @param levels the overrides of each run, by its label. */
export function createExperiment(levels: Readonly<Record<string, readonly string[]>>, text = FILES): Experiment {
  const runs = Object.entries(levels).map(([label, overrides]) => {
    const { plan, scenario } = loadText(text, { overrides });
    return { label, plan, scenario, edits: { overrides }, limitUs: plan.durationUs };
  });
  return { title: 'Files', factors: ['system'], runs };
}

const toShares = ({ correct, wrong, noResult }: Pick<RequestRow, 'correct' | 'wrong' | 'noResult'>) => ({
  correct,
  wrong,
  noResult,
});

/** The counts of a headless report at that time: of all requests, and of each side of a partition. */
export function readReport(plan: Plan, untilUs: number) {
  const simulation = new Simulation(plan);
  simulation.runUntil(untilUs);
  const { requests } = reportOf(simulation, { file: 'test.yaml', title: '', overrides: [], cutShort: 'stopped' });
  const sides = ['A', 'B'].map((side) => requests.filter(({ part }) => part?.startsWith(`side ${side} (`)));
  return {
    measured: sumRequests(requests),
    sides:
      simulation.observers.splits.list.length === 0
        ? []
        : sides.map((rows) => toShares(sumRequests(rows.map(({ part: _, ...row }) => row)))),
  };
}

/** The same of a row. */
export function readRow({ measured, strips }: Board['rows'][number]) {
  return { measured, sides: strips.length === 1 ? [] : strips.map(({ counts }) => toShares(counts)) };
}

export const listFacts = ({ own, cause, facts }: Board['rows'][number]) => [...own, ...cause, ...facts];
