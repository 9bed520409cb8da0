import { expect, it } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { starterRun } from '../../../web/editor/starter.ts';

it('starts with a correct scenario', () => {
  expect(loadScenario(starterRun.scenario.text, { file: starterRun.scenario.file, systems })).toMatchObject({
    ok: true,
  });
});
