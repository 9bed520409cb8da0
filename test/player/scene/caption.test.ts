import { expect, test } from 'vitest';
import { plainText } from '../../../player/wording/rich-text.ts';
import { at, openScenario } from '../../support/ui/open-scenario.ts';

test('a result that is too long for a headline is brief, and not cut', () => {
  const { press, view } = openScenario('chord-stale-replica');
  press(...at('14.4s'), '7', 'enter');
  expect(plainText(view().scene.now)).toBe('8: download notes.pdf (key 30) → v1 from 32 (wrong: stale)');
});
