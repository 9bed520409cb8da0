import { expect, test } from 'vitest';
import { EffectList } from '../../../sim/contract/context.ts';
import { effect } from '../../support/engine/effects.ts';

test('a timer has the id 0 by default, and a save succeeds', () => {
  const list = new EffectList();
  list.setTimer({ kind: 'tick' }, 5);
  list.cancelTimer('tick');
  expect(list.save(1)).toBe(true);
  expect(list.rows).toEqual([
    effect('setTimer', { value: { kind: 'tick' }, us: 5, name: 'tick' }),
    effect('cancelTimer', { name: 'tick' }),
    effect('save', { value: 1 }),
  ]);
});
