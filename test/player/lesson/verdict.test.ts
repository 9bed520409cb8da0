import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findWorstCheck, isBad, isGood, listChecks } from '../../../player/lesson/verdict.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { eachNth, isLong } from '../../support/long.ts';

function check(text: string, ...overrides: readonly string[]) {
  const simulation = new Simulation(loadText(text, { overrides }).plan);
  simulation.run();
  return listChecks(simulation);
}

/** One of the two greetings is in vain, unless the crash is removed. */
const CRASH = `system: greeters
duration: 3s
nodes: 2
network: { latency: 20ms }
faults: { at: 1.5s, crash: greeter-1 }
script: [{ at: 1s, greet: { node: greeter-0, target: 1 } }, { at: 2s, greet: { node: greeter-0, target: 1 } }]
`;

test.each([
  ['greetings in vain: { at least: 10% }', 'symptom', 'no symptom'],
  ['greetings in vain: 50%', 'symptom', 'no symptom'],
  ['greetings correct: { at most: 60% }', 'symptom', 'no symptom'],
  ['greetings in vain: { at least: 1%, at most: 10% }', 'violated', 'no symptom'],
  ['greetings in vain: { at most: 10% }', 'violated', 'holds'],
  ['greetings correct: { at least: 90% }', 'violated', 'holds'],
  ['all are up: permanently violated', 'violated', 'no symptom'],
  ['greetings: { at least: 3 }', 'violated', 'violated'],
])('"%s" is "%s" with the fault, and "%s" without it', (bound, ...statuses) => {
  const text = `${CRASH}expect: [{ ${bound} }]`;
  expect([check(text), check(text, 'faults=')].map(([{ status }]) => status)).toEqual(statuses);
});

test('in a scenario that shows a bug, a number of unknown merit does not decide the verdict', () => {
  const checks = check(`${CRASH}expect: [greetings: 3, all are up: violated]`, 'faults=');
  expect(checks[0].status).toBe('different');
  expect(findWorstCheck(checks).status).toBe('holds');
});

const FLAWS = [
  'supernode-dead-location',
  'supernode-crossed-answers',
  'supernode-forgotten',
  'supernode-lost-query',
  'superpeer-stale',
  'superpeer-crash',
  'superpeer-endless-search',
  'superpeer-slow-search',
  'news-double-publish',
  'gossip-flicker',
  'gossip-zombie',
  'gossip-stale-names',
];

test.runIf(isLong).each(eachNth(4, FLAWS))('%s shows its bug, which the hardened variant lacks', (name) => {
  const text = readFileSync(`scenarios/${name}.yaml`, 'utf8');
  const [bug, fix] = [check(text), check(text, 'variant=hardened')];
  expect(bug.filter(({ status }, index) => isBad(status) && isGood(fix[index].status))).not.toEqual([]);
  expect(fix.filter(({ status }) => isBad(status))).toEqual([]);
});
