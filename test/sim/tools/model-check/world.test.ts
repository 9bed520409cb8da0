import { expect, test } from 'vitest';
import type { Plan } from '../../../../sim/index.ts';
import { buildModel } from '../../../../sim/tools/model-check/start.ts';
import { ModelWorld } from '../../../../sim/tools/model-check/world.ts';
import { loadText, SYSTEMS } from '../../../support/load-text.ts';
import { stubs } from './stubs.ts';

const systems = new Map([...SYSTEMS, ['stubs', stubs]]);
const planWith = (keys: string): Plan =>
  loadText(`{ system: stubs, duration: 9s, nodes: 2, ${keys} }`, { systems }).plan;
const modelFor = (plan: Plan) => buildModel(plan, { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 });

test('a property gets the same view of a process each time, and none of one that never was', () => {
  const plan = planWith('seed: 1');
  const world = new ModelWorld(modelFor(plan).starts[0], plan, 0);
  expect(world.process(1)).toBe(world.named('stub-1'));
  expect(() => world.process(2)).toThrow(new RangeError('there is no process 2'));
});
