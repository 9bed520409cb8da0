import { expect, test } from 'vitest';
import { describeStep } from '../../../../protocols/chord/show/route.ts';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

const { world } = new Simulation(
  loadText('system: chord\nconfig: { idBits: 6, ids: [8, 14, 21] }\nduration: 1s\n').plan,
);

test.each([
  ['fetch', 30, '8', 'no copy; its predecessor is 8'],
  ['fetch', 10, '21', 'no copy; its successor is 21'],
  ['store', 30, '8', 'not the owner; its predecessor is 8'],
])('14 refuses a %s of key %i, and says who %s is', (kind, key, name, text) => {
  const reply = { from: world.named('14').address, message: { kind: 'elsewhere', peer: world.named(name).boot.me } };
  expect(describeStep(reply, world, { message: { kind, key } }).words[0]).toBe(text);
});
