import { expect, it } from 'vitest';
import { starterRun } from '../../../../../extensions/web/browser/editor/starter.ts';
import { systems } from '../../../../../protocols/registry.ts';
import { loadScenario } from '../../../../../sim/scenario/load.ts';

it('starts with a correct scenario', () => {
  expect(loadScenario(starterRun.scenario.text, { file: starterRun.scenario.file, systems })).toMatchObject({
    ok: true,
  });
});
