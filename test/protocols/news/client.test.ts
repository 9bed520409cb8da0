// What a client of the hardened service is told when parts of the cluster fail.

import { expect, test } from 'vitest';
import { news } from '../../../protocols/news/index.ts';
import { describe } from '../../../protocols/news/show/describe.ts';
import { runPlan } from '../../support/protocols/runs.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

/** Both users publish twice at the same time, after the faults, which begin one second apart. */
function resultsAfter(faults: readonly string[], config: string): string[] {
  const scenario = `variant: hardened, duration: 40s, network: { latency: 5ms }, config: { users: 2, ${config} },
    faults: [${faults.map((fault, i) => `{ at: ${2 + i}s, ${fault} }`)}],
    script: [${[1, 1, 2, 2].map((user) => `{ at: 15s, publish: { node: user${user} } }`)}]`;
  const outcomes = runPlan(news, planFrom(news, scenario), { watch: [] }).outcomes('publish');
  return [...new Set(outcomes.map((outcome) => describe.outcome({ ...outcome, retries: 0 })))];
}

const fullDisk = (nodes: string) => `disk: { nodes: ${nodes}, writes: refused }`;
const restart = (nodes: string, after = '1s') => `crash: { nodes: ${nodes}, restart: after ${after} }`;
const PAIR = 'standby: true';

test.each([
  ['the disk of the primary is full', [fullDisk('database')], PAIR],
  ['the primary restarts with a full disk', [fullDisk('database'), restart('database')], PAIR],
  ['a standby returns to a primary with a full disk', [restart('standby', '5s'), fullDisk('database')], PAIR],
  ['the primary returns to a standby with a full disk', [fullDisk('standby'), restart('database', '5s')], PAIR],
  ['one of two agents is down', ['crash: agent1'], 'agents: 2'],
])('publications succeed if %s', (_, faults, config) => {
  expect(resultsAfter(faults, config)).toEqual(['published']);
});

test.each([
  [[fullDisk('database')], '', /disk of the database/],
  [[fullDisk('[database, standby]')], PAIR, /disk of the database/],
  [[fullDisk('database'), 'crash: arbiter'], PAIR, /disk of the database/],
  [['crash: standby', fullDisk('database'), restart('database')], PAIR, /disk of the database/],
  [[fullDisk('[user1, user2]'), restart('[user1, user2]')], '', /disk of the client/],
  [['crash: database'], '', /no primary database/],
  [['crash: [commission1, commission2]'], '', /no service/],
  [['crash: agent1'], '', /no agent/],
])('a failure after %j names its cause', (faults, config, cause) => {
  expect(resultsAfter(faults, config)).toEqual([expect.stringMatching(cause)]);
});

test('a standby catches up and takes over although its snapshot, one packet, takes longer than a timeout', () => {
  const faults = [
    restart('standby', '3s'),
    'degrade: { between: [database, standby], bandwidth: 8kbit/s }',
    fullDisk('database'),
  ];
  const config = `${PAIR}, areas: 1, services: 1, shipEvery: 500ms`;
  expect(resultsAfter(faults, config)).toEqual(['published']);
});
