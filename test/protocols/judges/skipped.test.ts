/** A judge checks a case, or says that it did not. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { search } from '../../../lib/index.ts';
import { gossip, news } from '../../../lib/systems.ts';
import { simulate } from '../../../lib/test.ts';
import { systems } from '../../../protocols/registry.ts';
import { mutateSystem } from '../../../sim/tools/hunt/mutants.ts';

const resultOf = (system, scenario: object) =>
  simulate(system, { duration: '20s', ...scenario }).finish().report.result;

test.each([
  ['undecided', 'gossip', 'config: { expiry: never }, expect: { no zombie: always }'],
  ['undecided', 'gossip', 'config: { expiry: never }, expect: { dead metadata gone: always }'],
  ['undecided', 'gossip', 'config: { suspicion: never }, expect: { dead suspected: always }'],
  ['undecided', 'gossip', 'config: { suspicion: never }, expect: { no false suspicion: always }'],
  ['undecided', 'gossip', 'expect: { means accurate: stable by 20s }'],
  ['undecided', 'gossip', 'faults: { at: 5s, crash: all }, expect: { all up to date: stable by 20s }'],
  ['undecided', 'chord', 'faults: { at: 5s, crash: all }, expect: { ideal ring: stable by 20s }'],
  ['undecided', 'superpeer', 'config: { balance: leastLoaded }, expect: { hands out evenly: always }'],
  ['undecided', 'gossip', 'faults: { at: 5s, crash: n1 }, expect: { longest detection time: { at most: 1s } }'],
  ['failed', 'superpeer', 'faults: { at: 5s, crash: superpeer-1 }, expect: { re-homing time max: { at most: 1s } }'],
  [
    'failed',
    'supernode',
    'config: { strikes: 50 }, faults: { at: 5s, crash: node-3 }, expect: { detection time max: { at most: 1s } }',
  ],
])('%s: %s with %s', (result, name, keys) => {
  expect(resultOf(systems.get(name), parse(`{ nodes: 4, ${keys} }`))).toBe(result);
});

test('a property that is off does not make a hunt without expectations undecided', async () => {
  expect(
    (await search(gossip, { nodes: 2, duration: '10s' }, { runs: 2 })).reasons.filter(
      ({ kind }) => kind !== 'violation',
    ),
  ).toEqual([]);
});

test.each([
  ['news-unread-twice', 'no unread news is delivered twice'],
  ['news-unread-lost', 'no unread news is lost'],
])('a readLimit does not hide the bug of %s', (name, property) => {
  const { play: _, config, ...scenario } = parse(readFileSync(`scenarios/${name}.yaml`, 'utf8'));
  const limited = { ...scenario, config: { ...config, readLimit: 1000 }, expect: [{ [property]: 'always' }] };
  expect(resultOf(news, limited)).toBe('failed');
});

test.each([
  '{ at: 2s, crash: { nodes: n1, when: saving, restart: after 1s } }',
  '{ at: 2s, disk: { nodes: n1, latency: 2s } }, { at: 4s, crash: { nodes: n1, restart: after 1s } }',
])('a crash during a write may lose only that write, and only if it is unconfirmed: %s', (faults) => {
  const scenario = parse(`{ nodes: 2, faults: [ ${faults} ], expect: { files survive restarts: always },
    script: [ { at: 1s, addFile: { node: n1, file: x } }, { at: 1s, addFile: { node: n1, file: y } }, { at: 3s, removeFile: { node: n1, file: x } } ] }`);
  const confirmsEarly = mutateSystem(gossip, { kind: 'send before save', name: 'operation "removeFile"' });
  const losesOlder = mutateSystem(gossip, { kind: 'drop save', name: 'operation "addFile"' });
  expect([gossip, confirmsEarly, losesOlder].map((system) => resultOf(system, scenario))).toEqual([
    'passed',
    'failed',
    'failed',
  ]);
});

/** What is truly 0 if nothing happens: counts. All other metrics are statistics of samples. */
const isStatistic = (name: string, unit: string) =>
  ['us', 'ratio', 'rounds'].includes(unit) || /\b(mean|max|p\d+|per|longest|shortest|fewest|most)\b|rate$/.test(name);

test.each([...systems.values()])('no statistic of $name has a value without processes and operations', (system) => {
  const { values } = simulate(system, {
    duration: '1s',
    faults: [{ at: 0, crash: 'all' }],
    measure: { from: '500ms' },
  }).runUntil('500ms').report;
  expect(
    values.filter(({ name, unit, value }) => isStatistic(name, unit) && value !== null).map(({ name }) => name),
  ).toEqual([]);
  expect(values.filter(({ value }) => value === null)).not.toEqual([]);
});

test.each([
  ['superpeer', 'peer-1'],
  ['supernode', 'node-1'],
])('the judge of %s accepts changes of one file in quick succession', (name, node) => {
  const script = Array.from({ length: 60 }, (_, i) => ({
    at: `${5_000 + 33 * i}ms`,
    [i % 2 === 0 ? 'addResource' : 'removeResource']: { node, resource: 'x' },
  }));
  const network = { latency: { uniform: ['5ms', '80ms'] } };
  const scenario = { variant: 'hardened', nodes: 2, network, script, expect: [{ 'correct results': 'always' }] };
  expect(resultOf(systems.get(name), scenario)).toBe('passed');
});
