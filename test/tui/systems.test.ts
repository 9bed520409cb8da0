/** The one frame of each shipped system. All other frames show a toy system. */
import { it } from 'vitest';
import { expectFrameBody } from '../support/ui/frames.ts';
import { at, openScenario } from '../support/ui/open-scenario.ts';
import { SHOWCASES } from '../support/ui/scenarios.ts';

it.each(Object.entries(SHOWCASES))('%s', async (system, text) => {
  const { dashboard, press } = openScenario(text, { size: { columns: 100, rows: 30 }, colours: 'none' });
  press(...at('5s'));
  await expectFrameBody(dashboard, `systems/${system}`);
});
