import { expect, test } from 'vitest';
import { describeViolation } from '../../../player/wording/property-text.ts';
import { systems } from '../../../protocols/registry.ts';
import { openScenario, SMALL } from '../../support/ui/open-scenario.ts';

const RING = `system: chord, duration: 3s, config: { idBits: 6, successors: 1, stabilize: 1h, fixFingers: 1h },
  participants: { a: { id: 1 }, b: { id: 9 }, c: { id: 20 } }, faults: { at: 1s, crash: b }`;

test.each([
  ['ideal ring: always', '✗ violation at 1.0s: 1 peer lacks the right successor.'],
  ['one live successor: always', '✗ violation at 1.0s: a has no live successor.'],
  ['valid ring: violated', '✗ violation as expected at 1.0s: the successor pointers form no ring.'],
])('at a violation of "%s", the headline is "%s"', (expectation, headline) => {
  const { press, screen, view } = openScenario(`{ ${RING}, expect: [${expectation}] }`, { size: SMALL });
  press('!');
  expect(screen().split('\n')[2].replace(/ +/g, ' ').trim()).toBe(headline);
  expect(view().sentence).toBe(`✗ Violation: ${headline.split(': ')[1]}`);
});

test('a property that a user has put in place of a built-in one keeps its name and its message', () => {
  const chord = systems.get('chord');
  const system = { ...chord, properties: { ...chord.properties, 'ideal ring': { check: () => false } } };
  expect(describeViolation('ideal ring', 'it does not hold', { plan: { system } })).toBeUndefined();
});
