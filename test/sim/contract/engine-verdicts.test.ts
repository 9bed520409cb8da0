import { expect, test } from 'vitest';
import { ENGINE_VERDICTS } from '../../../sim/contract/engine-verdicts.ts';
import { byAddress, NO_PROCESS } from '../../../sim/index.ts';

test('addresses have a text, and the verdicts of the engine are bad', () => {
  expect([byAddress(3), NO_PROCESS]).toEqual(['process 3', -1]);
  expect(Object.values(ENGINE_VERDICTS).map(({ good }) => good)).toEqual([false, false]);
});
