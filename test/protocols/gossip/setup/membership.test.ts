import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { type Action, MINUTE, planOf, type Random, SECOND, SetupError, Simulation } from '../../../../sim/index.ts';
import { FIRST } from '../../../support/protocols/first.ts';
import { JudgeFixture } from '../judge-fixture.ts';
import { run } from '../runs.ts';

/** A script of actions, each at a second. */
const script = (lines: readonly (readonly [number, Action])[]) =>
  lines.map(([atS, action]) => ({ atUs: Math.round(atS * SECOND), action }));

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

  test('a scenario without `nodes:` has sixteen', () => {
    expect(new Simulation(planOf(gossip)).world.size).toBe(16);
  });

  test('only peers of the configuration file can join', () => {
    const { simulation } = run({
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

  test('peers can be scaled within the file', () => {
    const scaled = (size: number) => {
      const { simulation } = run({
        nodes: 4,
        durationUs: 20 * SECOND,
        settings: { listed: 6 },
        actions: script([[10, { kind: 'scale', group: 'peers', size }]]),
      });
      const { world } = simulation;
      return Array.from({ length: world.size }, (_, address) => address).filter((address) => world.alive(address));
    };
    expect(scaled(5)).toEqual([0, 1, 2, 3, 4]);
    expect(scaled(9)).toEqual([0, 1, 2, 3, 4, 5]);
    expect(scaled(2)).toEqual([0, 1]);
    const simulation = new Simulation(planOf(gossip));
    expect(() => simulation.inject({ kind: 'scale', group: 'servers', size: 3 }, '')).toThrow(SetupError);
  });
});

/** Draws these numbers, and notes the ranges that were asked for. */
function drawing(...numbers: number[]): Random & { readonly ranges: number[] } {
  const ranges: number[] = [];
  return { ...FIRST, ranges, int: (count) => numbers[ranges.push(count) - 1] ?? 0 };
}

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
