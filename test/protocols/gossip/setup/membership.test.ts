import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { MINUTE, planOf, Simulation } from '../../../../sim/index.ts';
import { FIRST } from '../../../support/protocols/first.ts';
import { run } from '../../../support/protocols/runs.ts';
import { drawing, script } from '../context.ts';
import { JudgeFixture } from '../judge-fixture.ts';

describe('membership', () => {
  test('peers are n0, n1, … with files of the catalogue, the same for the same seed', () => {
    const filesOf = (seed: number) => {
      const { world } = new Simulation(planOf(gossip, { nodes: 3, seed, settings: { files: 4, catalogue: 6 } }));
      return [0, 1, 2].map((address) => {
        const { name, boot, state } = world.process(address);
        expect(name).toBe(`n${address}`);
        expect(state.folder).toEqual(boot.files);
        expect(new Set(boot.files).size).toBe(4);
        expect(boot.files).toEqual([...boot.files].sort());
        return boot.files;
      });
    };
    expect(filesOf(1)).toEqual(filesOf(1));
    expect(filesOf(1)).not.toEqual(filesOf(2));
  });

  test('only peers of the configuration file can join', () => {
    const { simulation } = run(gossip, {
      nodes: 2,
      durationUs: 3 * MINUTE,
      settings: { listed: 4 },
      actions: script([
        [10, { kind: 'join', arguments: { files: ['mine'] }, count: 1 }],
        [11, { kind: 'join', arguments: {}, count: 5 }],
      ]),
    });
    expect(simulation.world.size).toBe(4);
    expect(simulation.world.process(2).boot.files).toEqual(['mine']);
    // The earlier peers know it.
    expect(simulation.world.process(0).state.store.map(({ origin }) => origin)).toEqual([1, 2, 3]);
  });
});

describe('a newcomer', () => {
  const { membership } = gossip;

  test('gets the next address, its number as its value, and files only if it publishes', () => {
    const join = (args: object, settings = {}) =>
      membership.join(new JudgeFixture({ listed: 4, ...settings }).world, { ...args }, drawing(7, 7, 3));
    const boot = { publishes: true, files: ['file-3', 'file-7'], neighbours: null, value: 3 };
    expect(join({ files: 2 })).toEqual({ role: 'peer', name: 'n3', host: null, boot });
    expect(join({ files: 2, value: 9 }, { publishers: 3 })?.boot).toEqual({
      ...boot,
      publishes: false,
      files: [],
      value: 9,
    });
  });

  test('comes only while the configuration file has room, and dead peers are not scaled', () => {
    const { world } = new JudgeFixture({ listed: 5 }).stop(0);
    const scaled = (size: number) => {
      const { join = [], leave } = membership.scale?.(world, 'peers', size, FIRST) ?? {};
      return [join.map(({ name }) => name), leave];
    };
    expect([1, 2, 3, 9].map(scaled)).toEqual([
      [[], [2]],
      [[], []],
      [['n3'], []],
      [['n3', 'n4'], []],
    ]);
    world.set('n1', { name: 'n3' });
    expect(scaled(3)[0]).toEqual(['n3-2']);
  });
});
