/**
 * The numbers that systems and the report declare. Each is more than 0 in one of the small runs in `testdata/metrics/`, and some of
 * them are counted once more in a simple way.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { entryOf, type Run, run } from './sweep.ts';

const FOLDER = join(import.meta.dirname, 'testdata/metrics');
/** Flaws that these scenarios show anyway. */
const SHIPPED = ['news-unread-twice.yaml', 'news-unread-lost.yaml'].map((file) =>
  join(import.meta.dirname, '../../../scenarios', file),
);

/** What no scenario brings about, by system, and why. */
const NEVER: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  chord: { 'dead holder rate': 'a download returns the file, and names no holder' },
  supernode: {
    'malformed datagrams': 'the network changes no message; see test/protocols/supernode/transcripts.test.ts',
    'verdict lost': 'only a supernode that forgets what it has confirmed',
  },
  gossip: { 'verdict lost': 'only a peer that forgets what it has confirmed; see test/protocols/judges/' },
  superpeer: { 'verdict wrong': 'only a superpeer with a wrong index' },
  news: {
    'areas undecided': 'only a history that is too long for a test',
    'requests wrong': 'only a broken service; see test/sim/engine/judge/ledger.test.ts',
    'verdict stale': 'only a broken service; see test/protocols/news/judge/',
    'verdict wrong': 'only a broken service; see test/protocols/news/judge/',
  },
};

const files = readdirSync(FOLDER).map((file) => join(FOLDER, file));
const runs = [...files, ...SHIPPED].map((file) => run(readFileSync(file, 'utf8')));

/** The names of all numbers in the report that are not 0. */
function numbersIn({ report }: Run): string[] {
  const { values, measures, operations } = report;
  return [
    ...values.filter(({ value, readings }) => value || readings?.max).map(({ name }) => name),
    ...measures.filter(({ distribution }) => distribution.max > 0).map(({ name }) => name),
    ...operations.filter(({ latency }) => latency !== null).map(({ operation }) => `operation ${operation}`),
    ...operations.flatMap(({ verdicts }) => verdicts.map(({ verdict }) => `verdict ${verdict}`)),
  ];
}

describe.each([...systems])('%s', (name, system) => {
  test('each metric, operation and verdict that it declares has happened', () => {
    const seen = new Set(runs.filter(({ report }) => report.scenario.system === name).flatMap(numbersIn));
    const operations = Object.keys(system.operations).filter((one) => system.operations[one].step !== true);
    const declared = [
      ...Object.keys(system.metrics),
      ...operations.map((operation) => `operation ${operation}`),
      ...Object.keys(system.judge.verdicts).map((verdict) => `verdict ${verdict}`),
    ];
    const never = NEVER[name] ?? {};
    expect(
      declared.filter((one) => !seen.has(one)).sort(),
      'always 0: let it happen in a scenario in testdata/metrics, or say in NEVER why none can',
    ).toEqual(Object.keys(never).sort());
  });
});

/** Small enough to count by hand. */
const COUNTED: Readonly<Record<string, readonly [scenario: string, numbers: Readonly<Record<string, number>>]>> = {
  chord: [
    `config: { idBits: 16, virtualNodes: 2, successors: 1, fixFingers: off, repair: off, files: { perPeer: 3 } }
nodes: 3
script: { at: 1s, lookup: { node: all, key: 5 } }`,
    {
      members: 6,
      'keys per peer': 3,
      'keys per host': 6,
      // Each key is on two peers.
      'files held per peer': 6,
      // Two rounds of four messages for each peer.
      'maintenance messages': 48,
      'maintenance rate': 0.8,
    },
  ],
  gossip: [
    `nodes: 4
config: { t1: 1h, phase: together }
faults: { at: 8s, crash: n1 }`,
    // The other three still have what n1 said.
    { updates: 4, coverage: 1, 'dead entries': 3, residue: 0 },
  ],
  news: [
    `nodes: 2
config: { areas: [a, b], subscriptions: 0, replicas: 2 }
script:
  - { at: 2s, publish: { node: user1, area: a } }
  - { at: 2s, subscribe: { node: user2, area: a } }
  - { at: 4s, addArea: { node: user2, area: c } }
  - { at: 6s, crash: commission1-1 }`,
    {
      'answered operations': 3,
      'refused operations': 1,
      'operations per second': 0.3,
      availability: 1,
      'live replicas': 3,
      'areas checked': 2,
    },
  ],
  supernode: [
    `nodes: 4
config: { supernodes: 2, filesPerNode: 3, wanted: [none] }
script:
  - { at: 5s, find: { node: node-1, resource: none } }
  - { at: 9.5s, crash: node-1 }`,
    // The query goes to both supernodes, and so does the other one's answer.
    { 'registered nodes': 4, 'indexed locations': 12, 'stale locations': 3, 'datagrams per search': 4 },
  ],
  superpeer: [
    `nodes: 8
config: { numFiles: 3, wanted: [none] }
script:
  - { at: 2s, search: { node: peer-1, resource: none } }
  - { at: 3s, crash: superpeer-2 }
  - { at: 9s, crash: peer-1 }`,
    {
      'dark peers': 2,
      'live peers': 5,
      'peers per superpeer mean': 2,
      'stale entries': 3,
      'lookups per search': 3,
      // The search, three lookups and their answers.
      'messages per search': 8,
    },
  ],
};

test.each([...systems.keys()])('%s counts right', (system) => {
  const [scenario, numbers] = entryOf(COUNTED, 'COUNTED', system);
  const { report } = run(`system: ${system}\nduration: 10s\n${scenario}`);
  const found = Object.fromEntries(report.values.map(({ name, value }) => [name, value]));
  expect(found).toMatchObject(numbers);
});
