// Whole runs: the demonstration, and what holds with random faults.

import { describe, expect, test } from 'vitest';
import { supernode } from '../../../protocols/supernode/index.ts';
import { hashContent } from '../../../protocols/supernode/resources.ts';
import { viewGroup } from '../../../protocols/supernode/show/view.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../../sim/index.ts';
import { isLong, runs } from '../../support/long.ts';
import { fc, test as property } from '../../support/property.ts';
import { expectExampleRun } from '../../support/protocols/example-run.ts';
import { at, crash, crashAny, crashHost, operation, type Parts } from '../../support/protocols/runs.ts';
import { DEMONSTRATION, idFor, run } from './runs.ts';

/** For properties that take a second or more for each case. */
const longProperty = isLong ? property : property.skip;

describe("the original's demonstration", () => {
  const quiet: Parts = { ...DEMONSTRATION, durationUs: 20 * SECOND };

  test('has three hosts, two supernodes and three nodes', () => {
    const { world } = run(quiet).simulation;
    const processes = Array.from({ length: world.size }, (_, address) => {
      const { name, host, boot } = world.process(address);
      return `${name} on ${boot.role === 'node' ? boot.endpoint : host}`;
    });
    expect(processes).toEqual([
      'supernode-1 on host-1',
      'supernode-2 on host-1',
      'node-1 on host-2:8000',
      'node-2 on host-3:8000',
      'node-3 on host-3:8001',
    ]);
    expect(world.config.supernodes.map(({ endpoint }) => endpoint)).toEqual(['host-1:5000', 'host-1:5001']);
  });

  test.each(['described', 'hardened'])('%s: node 2 finds a resource of node 3 through the group', (variant) => {
    const result = run({
      ...quiet,
      variant,
      actions: [at(5 * SECOND, operation('find', 'node-2', { resource: 'film.avi' }))],
    });
    expect(result.outcomes('find')).toEqual([
      { kind: 'found', location: 'http://host-3:8001/files/film.avi', via: 'group' },
    ]);
    expect(result.verdicts('find')).toEqual({ correct: 1 });
    expect(result.judged.datagrams.map(({ text }) => text)).toEqual([
      `supernode-1;20;${idFor('film.avi')}`,
      variant === 'described'
        ? 'supernode-2;21;http://host-3:8001/files/film.avi'
        : `supernode-2;21;http://host-3:8001/files/film.avi;${idFor('film.avi')}`,
    ]);
  });

  test('a crash of a host stops all its processes', () => {
    const result = run({
      ...quiet,
      durationUs: MINUTE,
      actions: [
        at(5 * SECOND, crashHost('host-3')),
        at(30 * SECOND, operation('find', 'node-1', { resource: 'film.avi' })),
        at(30 * SECOND, operation('alive', 'node-1')),
      ],
    });
    const { world } = result.simulation;
    expect(['node-2', 'node-3', 'node-1'].map((name) => world.named(name)?.status)).toEqual(['down', 'down', 'up']);
    expect(result.outcomes('find')).toEqual([{ kind: 'notFound' }]);
    expect(result.outcomes('alive')).toEqual([{ kind: 'aliveNodes', nodes: [2] }]);
    expect(result.holds('indexes accurate')).toBe(true);
  });

  test('every operation, one after the other', () => {
    const steps: readonly (readonly [string, string, Record<string, unknown>])[] = [
      ['list', 'node-1', {}],
      ['find', 'node-1', { resource: 'report.pdf' }],
      ['find', 'node-1', { resource: 'notes.txt' }],
      ['find', 'node-1', { resource: 'missing.txt' }],
      ['findMany', 'node-2', { resources: ['notes.txt', 'song.mp3', 'film.avi', 'missing.txt'] }],
      ['addResource', 'node-1', { resource: 'missing.txt' }],
      ['find', 'node-3', { resource: 'missing.txt' }],
      ['removeResource', 'node-1', { resource: 'missing.txt' }],
      ['find', 'node-3', { resource: 'missing.txt' }],
      ['register', 'node-3', {}],
      ['alive', 'node-3', {}],
      ['evaluate', 'supernode-1', {}],
      ['search', 'supernode-2', { resource: 'song.mp3' }],
      ['search', 'supernode-2', { resource: 'notes.txt' }],
      ['search', 'supernode-1', { id: idFor('missing.txt') }],
      ['searchMany', 'supernode-1', { resources: ['notes.txt', 'film.avi', 'missing.txt'] }],
      ['alive', 'supernode-1', {}],
    ];
    const result = run({
      ...quiet,
      durationUs: 2 * MINUTE,
      actions: steps.map(([name, node, args], i) => at((5 + 4 * i) * SECOND, operation(name, node, args))),
    });
    const location = (endpoint: string, file: string) => `http://${endpoint}/files/${file}`;
    expect(result.simulation.history.map(({ outcome }) => outcome)).toEqual([
      { kind: 'listed', files: ['report.pdf', 'song.mp3'].map((name) => ({ id: idFor(name), name })) },
      { kind: 'found', location: location('host-2:8000', 'report.pdf'), via: 'own' },
      { kind: 'found', location: location('host-3:8000', 'notes.txt'), via: 'index' },
      { kind: 'notFound' },
      {
        kind: 'foundMany',
        findings: [
          { id: idFor('notes.txt'), location: location('host-3:8000', 'notes.txt') },
          { id: idFor('song.mp3'), location: location('host-2:8000', 'song.mp3') },
          { id: idFor('film.avi'), location: location('host-3:8001', 'film.avi') },
          { id: idFor('missing.txt'), location: null },
        ],
      },
      { kind: 'added', id: idFor('missing.txt'), name: 'missing.txt' },
      { kind: 'found', location: location('host-2:8000', 'missing.txt'), via: 'group' },
      { kind: 'removed', id: idFor('missing.txt'), name: 'missing.txt' },
      { kind: 'notFound' },
      { kind: 'registered' },
      { kind: 'aliveNodes', nodes: [4] },
      { kind: 'aliveNodes', nodes: [2, 3] },
      { kind: 'found', location: location('host-3:8001', 'song.mp3'), via: 'index' },
      { kind: 'found', location: location('host-3:8000', 'notes.txt'), via: 'group' },
      { kind: 'notFound' },
      {
        kind: 'foundMany',
        findings: [
          { id: idFor('notes.txt'), location: location('host-3:8000', 'notes.txt') },
          { id: idFor('film.avi'), location: location('host-3:8001', 'film.avi') },
          { id: idFor('missing.txt'), location: null },
        ],
      },
      { kind: 'aliveNodes', nodes: [2, 3] },
    ]);
    expect(result.verdicts()).toEqual({ correct: 17 });
  });

  test('the same content on two nodes is one resource with two locations', () => {
    const add = (node: string, resource: string) => operation('addResource', node, { resource, content: 'la la la' });
    const actions = [at(5 * SECOND, add('node-1', 'lala.mp3')), at(6 * SECOND, add('node-2', 'copy.mp3'))];
    const { simulation, judged } = run({ ...quiet, actions });
    const [picture] = viewGroup(simulation.world, judged, { selected: null }).supernodes;
    const both = picture.index.find(({ id }) => id === hashContent('la la la'));
    expect(both?.locations.map(({ node }) => simulation.world.process(node).name)).toEqual(['node-1', 'node-2']);
  });
});

const faulty: Parts = {
  nodes: 8,
  durationUs: MINUTE,
  settings: { supernodes: 3, nodesPerHost: 2, catalogue: 20, filesPerNode: 3 },
  network: {
    latency: { kind: 'uniform', lowUs: 5 * MILLISECOND, highUs: 300 * MILLISECOND },
    loss: 0.05,
    duplicate: 0.05,
  },
  churn: [{ joinsPerSecond: 0.1, leavesPerSecond: 0.05, crashesPerSecond: 0.05, untilUs: 40 * SECOND }],
  actions: [at(15 * SECOND, crashAny(5 * SECOND)), at(25 * SECOND, crash('supernode-2', 5 * SECOND))],
  workload: [
    'find',
    'findMany',
    'list',
    'register',
    'addResource',
    'removeResource',
    'alive',
    'evaluate',
    'search',
    'searchMany',
  ].map((name) => ({ operation: name, arrivals: { kind: 'rate' as const, perSecond: 0.7 } })),
};

describe('with random faults', () => {
  longProperty.prop([fc.integer(), fc.constantFrom('described', 'hardened')], { numRuns: runs(2) })(
    'no location of a removed node remains, no node is removed early or late',
    (seed, variant) => {
      const result = run({ ...faulty, seed, variant });
      for (const name of [
        'no location of a removed node',
        'removed only after strikes',
        'crashed nodes removed in time',
      ]) {
        expect(result.monitor(name).firstViolation?.violation.message ?? 'none').toBe('none');
      }
    },
  );

  longProperty.prop([fc.integer()], { numRuns: runs(3) })(
    'every operation but those of a process that ends is answered',
    (seed) => {
      const result = run({
        ...faulty,
        seed,
        variant: 'hardened',
        durationUs: 2 * MINUTE,
        workload: (faulty.workload ?? []).map((entry) => ({ ...entry, untilUs: 50 * SECOND })),
      });
      expect(result.simulation.history.filter((record) => record.status === 'pending')).toEqual([]);
      for (const { judgement } of result.simulation.history) {
        expect(Object.keys(supernode.judge.verdicts).concat('aborted')).toContain(judgement?.verdict);
      }
    },
  );
});

test('the results, violations and metrics of a small run with faults', async () => {
  const scenario = `variant: described, nodes: 4,
    config: { catalogue: 6, filesPerNode: 2, healthEvery: 2s, forgottenAfter: 3s, phase: together },
    faults: [{ at: 4s, crash: { nodes: node-1, restart: after 7s } },
      { at: 5s, crash: { nodes: supernode-2, restart: after 1s } }, { at: 8s, leave: node-2 }]`;
  await expectExampleRun(supernode, scenario);
});
