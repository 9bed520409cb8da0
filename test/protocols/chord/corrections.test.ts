// Bugs of Chord that version 0.5.0 fixed. Scenarios with an earlier `version` still have them.

import { expect, test } from 'vitest';
import { blankState } from '../../../protocols/chord/state.ts';
import { dropHead, withSuccessors } from '../../../protocols/chord/tables.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';

const OLD = 'version: 0.4.0';

function run(text: string): Simulation {
  const simulation = new Simulation(loadText(text).plan);
  simulation.run();
  return simulation;
}

test('with recursive routing, the rings merge after a long partition', () => {
  const isIdeal = (version: string) =>
    run(`${version}
system: chord
duration: 4m
config: { idBits: 6, ids: [ 10, 20, 30, 40 ], routing: recursive }
faults: { at: 10s, partition: { between: [ [ '10', '20' ], rest ], for: 60s } }
expect: { ideal ring: stable by 4m }`).watches[0].holds;
  expect(isIdeal('')).toBe(true);
  expect(isIdeal(OLD)).toBe(false);
});

test('a peer that drops a successor which is twice in its list keeps its low fingers', () => {
  const successor = { id: 20, address: 1 };
  const lowestFinger = (version: string) => {
    const { config } = loadText(`${version}\nsystem: chord\nduration: 1s\nconfig: { idBits: 6 }`).plan;
    const blank = blankState({ me: { id: 10, address: 0 }, bootstraps: [] });
    return dropHead(withSuccessors(blank, [successor, successor], config), { config, note() {} }).fingers[0];
  };
  expect(lowestFinger('')).toBe(successor);
  expect(lowestFinger(OLD)).toBe(null);
});

test.each(['upload', 'download'])('%s refuses a key beyond the ring', (operation) => {
  const scenario = (key: number) => `
system: chord
duration: 10s
config: { idBits: 8, ids: [ 10, 70, 130, 200 ] }
script: { at: 5s, ${operation}: { node: '10', file: a.txt, key: ${key} } }`;
  expect(() => run(scenario(256))).toThrow(`${operation}: key 256 does not fit, idBits allows 0 to 255`);
  expect(run(scenario(255)).history).toHaveLength(1);
  expect(run(OLD + scenario(256)).history).toHaveLength(1);
});
