import { expect, test } from 'vitest';
import { chord } from '../../../lib/systems.ts';
import { simulate } from '../../../lib/test.ts';
import { copies } from '../../support/systems/copies.ts';

test.each([
  ['saved', false, null],
  ['saved', true, 5_000_000],
  ['sent', true, 2_000_000],
])('a crash when %s, with force: %s, last stops its process at %s', (when, force, stoppedAtUs) => {
  const script = [
    { at: '1s', crash: { nodes: 0, when, force, within: '4s', restart: 'after 1s' } },
    { at: '2s', write: { node: 0 } },
  ];
  expect(simulate(copies, { nodes: 2, script }).finish().nodes[0].stoppedAtUs).toBe(stoppedAtUs);
});

test.each([
  ['laptops', 3],
  ['bag', 3],
  ['5-6', 2],
  [['laptops-1', 'all'], 1],
  [['servers', 'all'], 0],
  ['peer', 0],
  ['any 2', 0],
])('after three laptops have left, `restart: %s` brings back %i', (restart, returned) => {
  const participants = { servers: { count: 5 }, laptops: { count: 3, host: 'bag' } };
  const faults = [
    { at: '1s', leave: 'laptops' },
    { at: '15s', restart },
  ];
  const { simulation } = simulate(chord, { participants, faults, duration: '16s' }).finish();
  expect(simulation.faults[1].changed).toBe(returned);
});
