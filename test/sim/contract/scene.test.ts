import { expect, test } from 'vitest';
import { allProcesses, circle, lanes, type ProcessView, type SceneFocus, Simulation } from '../../../sim/index.ts';
import { planFor } from '../../support/engine/scripted-runs.ts';

test('up to twelve processes keep their places on a circle; more share it evenly', () => {
  const marks = (nodes: number, markOf?: (process: ProcessView) => object) => {
    const { world } = new Simulation(planFor({ nodes }));
    const shown = allProcesses(world).filter(({ address }) => address === 3 || address === 9);
    return circle(markOf)(world, null, { shown } as unknown as SceneFocus).marks;
  };
  expect(marks(12)).toEqual([
    { process: 3, at: 0.25 },
    { process: 9, at: 0.75 },
  ]);
  expect(marks(13, ({ name }) => ({ note: name }))).toEqual([
    { process: 3, at: 0, note: 'p3' },
    { process: 9, at: 0.5, note: 'p9' },
  ]);
});

test('a lane has a square with a name', () => {
  const { world } = new Simulation(planFor({ nodes: 1 }));
  expect(lanes(() => [])(world).marks).toEqual([{ process: 0, at: 0, shape: 'square', isNamed: true, lines: [] }]);
});
