import { expect, test } from 'vitest';
import { openScenario } from '../../support/ui/open-scenario.ts';

test.each([
  ['b', '1 peer lacks the right successor'],
  ['[b, d]', '2 peers lack the right successor'],
])('a ring that has not repaired the crash of %s ends with "%s"', (victims, damage) => {
  const { press, view } =
    openScenario(`{ system: chord, duration: 3s, config: { idBits: 6, stabilize: 1h, fixFingers: 1h },
    participants: { a: { id: 1 }, b: { id: 9 }, c: { id: 20 }, d: { id: 30 }, e: { id: 40 } }, faults: { at: 1s, crash: ${victims} } }`);
  press('G');
  expect(view().sentence).toBe(`Not repaired: ${damage}.`);
});
