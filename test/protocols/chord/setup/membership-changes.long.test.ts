// How peers join, leave and return while a run goes on.

import { describe, expect, test } from 'vitest';
import { hashToIdentifier } from '../../../../protocols/chord/identifiers.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import { type Random, SECOND } from '../../../../sim/index.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import { runText } from '../../../support/load-text.ts';
import { momentOf } from '../../../support/protocols/scenarios.ts';
import { formatProcess, p } from '../peers.ts';
import { INSTANTLY, Ring } from '../ring.ts';
import { DOWN, type Moment, worldOf } from '../stub-world.ts';

const { membership } = chord;

describe('a newcomer', () => {
  const IDS = [1, 2, 4];
  const join = (args: Record<string, unknown>, moment: Moment = {}, random: Random = new Stream(1)) =>
    membership.join(worldOf(IDS, moment).world, args, random);
  const via = (...args: Parameters<typeof join>) => join(...args)?.boot.bootstraps.map(({ id }) => id);
  /** Draws these addresses, and then always 0; it picks the last item. */
  const drawing = (...draws: number[]) =>
    ({ int: () => draws.shift() ?? 0, pick: (all: readonly unknown[]) => all.at(-1) }) as unknown as Random;

  test('has the next free name, or the one that it is given', () => {
    const spec = (args: Record<string, unknown>, moment: Moment = {}) =>
      formatProcess(join({ via: 1, ...args }, moment));
    const boot = (id: number, directory = '') =>
      `{index: 0, bootstraps: [1], joinAfterUs: 0, directory: {${directory}}, me: ${id}}`;
    const hash = (name: string) => hashToIdentifier(`${name}.seed-1`, 6);
    expect(spec({})).toBe(`n5: ${boot(hash('n5'))}`);
    expect(spec({}, { peers: { 1: { name: '1' }, 2: { name: 'n5' } } })).toBe(`n6: ${boot(hash('n6'))}`);
    expect(spec({}, { settings: { virtualNodes: 2 } })).toBe(`n2.1 on n2: ${boot(hash('n2.1'))}`);
    expect(spec({}, { settings: { ids: IDS } })).toBe(`${hash('n5')}: ${boot(hash('n5'))}`);
    expect(spec({ id: 63 })).toBe(`63: ${boot(63)}`);
    expect(spec({ id: 63, name: 'ana', files: ['a'] })).toBe(`ana: ${boot(63, 'shared: [a]')}`);
    expect(spec({ address: 'one:80' })).toBe(`n5 on one: ${boot(hashToIdentifier('one:80', 6))}`);
    expect([spec({ id: 4 }), spec({ name: 2 })]).toEqual(['no process', 'no process']);
  });

  test('finds no place on a full ring, and must fit', () => {
    const ringWith = (last: number) => worldOf([last], { settings: { idBits: 3, ids: [last] } }).world;
    expect(membership.join(ringWith(6), {}, new Stream(1))?.name).toBe('7');
    expect(membership.join(ringWith(7), {}, new Stream(1))).toBe(null);
    expect(() => membership.join(ringWith(7), { id: 8 }, new Stream(1))).toThrow(
      'join: id 8 does not fit, idBits allows 0 to 7',
    );
  });

  test('comes back as itself, with its own files and address', () => {
    const moment = { peers: { 2: DOWN } };
    expect(formatProcess(join({ name: 2, via: [4, 1] }, moment))).toBe(
      '2 on 2, again: {index: 0, bootstraps: [4, 1], joinAfterUs: 0, directory: {}, me: 2}',
    );
    for (const args of [{ files: 1 }, { address: 'one:80' }]) {
      expect(() => join({ name: 2, ...args }, moment)).toThrow(
        'join: 2 is not a new peer: it rejoins with its own files and address',
      );
    }
  });

  test('joins through the first place of a host that it names', () => {
    expect(via({ via: 'ana' }, { peers: { 2: { name: 'ana.0' } } })).toEqual([2]);
  });

  test('joins through three running members, drawn at random', () => {
    expect(via({}, {}, drawing(4, 3, 1, 2))).toEqual([4, 1, 2]);
    expect(via({}, { peers: { 1: { status: 'paused' }, 4: { phase: 'joining' } } }, drawing(1, 4))).toEqual([2, 2, 2]);
  });

  test('picks from all members if many draws find none', () => {
    const firstAfter = (misses: number) => via({}, {}, drawing(...new Array(misses).fill(0), 1))?.[0];
    expect(firstAfter(2)).toBe(1);
    expect(firstAfter(10_000)).toBe(4);
  });

  test('without a running member, joins through a paused one or the creator of a ring, and never through a joiner', () => {
    const joining = (...via: number[]) => ({ phase: 'joining', via }) as const;
    expect(via({}, { peers: { 1: joining(2), 2: joining(), 4: joining(2) } })).toEqual([2]);
    expect(via({}, { peers: { 1: joining(4), 2: DOWN, 4: { status: 'paused' } } })).toEqual([4]);
    expect(via({}, { peers: { 1: joining(2), 2: joining(1), 4: DOWN } })).toEqual([]);
    expect(via({}, { peers: { 1: DOWN, 2: DOWN, 4: DOWN } })).toEqual([]);
  });

  test('is written into a scenario by its identifier', () => {
    const { world } = worldOf(IDS, { peers: { 2: { name: 'ana' } } });
    const process = world.process(2);
    const { written } = membership;
    expect(written?.config([process, world.process(1)])).toEqual({ ids: [2, 1] });
    expect(written?.join({ ...process, boot: { ...process.boot, bootstraps: [p(4), p(1)] } })).toEqual({
      id: 2,
      via: [4, 1],
    });
    expect(written?.name(process)).toBe('2');
  });
});

describe('joins and returns', () => {
  const IDS = [5, 20, 35, 50];
  const moving = (variant: string) =>
    new Ring({ variant, settings: { idBits: 6, ids: IDS, successors: 3, replicas: 2 }, network: INSTANTLY });

  test('a joiner without an identifier of its own takes a free one, and is named by it', () => {
    const ring = moving('paper').do({ kind: 'join', arguments: {}, count: 1 });
    const { state, name } = ring.simulation.world.process(4);
    expect(name).toBe(String(state.me.id));
    expect(IDS).not.toContain(state.me.id);
  });

  test('a waiting peer joins by its identifier', () => {
    const { world } = runText(`{ system: chord, duration: 10s, config: { idBits: 5, ids: [3, 12], start: manual },
      script: { at: 1s, join: { id: 12, via: 3 } } }`);
    expect([world.size, world.named('3').state.predecessor.id]).toEqual([2, 12]);
  });

  test('no peer joins at a place that is taken', () => {
    expect(moving('paper').join(20).simulation.world.size).toBe(4);
  });

  test('a full ring takes no newcomer', () => {
    const ring = new Ring({
      variant: 'paper',
      settings: { idBits: 3, ids: [0, 4], successors: 1 },
      network: INSTANTLY,
    });
    ring.do({ kind: 'join', arguments: {}, count: 20 });
    expect(ring.simulation.world.size).toBe(8);
  });

  test.each(['paper', 'correct'])('%s: a peer that restarts joins again and the ring is ideal', (variant) => {
    const ring = moving(variant);
    ring.fail(20);
    ring.simulation.runUntil(60 * SECOND);
    expect(ring.violation('ideal ring')).toBe(null);
    expect(ring.list(5)).toEqual([35, 50, 5]);
    ring.restart(20);
    ring.simulation.runUntil(180 * SECOND);
    expect(ring.process(20).incarnation).toBe(2);
    expect(ring.violation('ideal ring')).toBe(null);
    expect(ring.list(5)).toEqual([20, 35, 50]);
  });

  test.each(['described', 'paper', 'correct'])('%s: a leaver leaves no gap', (variant) => {
    const ring = moving(variant);
    ring.leave(20);
    expect(ring.process(20).status).toBe('gone');
    expect(ring.violation('valid ring')).toBe(null);
    expect(ring.list(5)[0]).toBe(35);
    ring.simulation.runUntil(60 * SECOND);
    expect(ring.violation('ideal ring')).toBe(null);
  });

  test('the paper’s joiner whose only successor is dead knows no peer, and looks its place up again', () => {
    const ring = Ring.manual('paper', 6, IDS, { successors: 3 });
    ring.fail(35);
    ring.join(30, 5);
    expect(ring.list(30), '20 has not noticed that 35 is dead').toEqual([35]);
    expect(ring.violation('connected appendages')).toBe('30: no path to a ring');
    ring.at(20, 'update').at(30, 'update');
    expect(ring.list(30)).toEqual([]);
    expect(ring.state(30).phase).toBe('member');
    ring.simulation.runUntil(ring.simulation.nowUs + 5 * SECOND);
    expect(ring.list(30)).toEqual([50]);
    expect(ring.violation('connected appendages')).toBe(null);
  });
});

test('a peer that starts again joins through its own bootstrap peer, unless the script names another', () => {
  const bootstrapsAfter = (script: string) => {
    const participants = 'participants: { ana: { id: 1 }, ben: { id: 2 }, eva: { id: 3, via: ben } }';
    const scenario = `duration: 1m, config: { maintenance: off }, ${participants}, script: [${script}]`;
    const { boot, incarnation } = momentOf(chord, scenario, 20 * SECOND).world.process(2);
    return [incarnation, boot.bootstraps.map(({ id }) => id)];
  };
  const crash = '{ at: 10s, crash: eva }';
  expect([
    bootstrapsAfter('{ at: 10s, crash: { nodes: eva, restart: after 1s } }'),
    bootstrapsAfter(`${crash}, { at: 11s, join: { name: eva } }`),
    bootstrapsAfter(`${crash}, { at: 11s, join: { name: eva, via: ana } }`),
  ]).toEqual([
    [2, [2]],
    [2, [2]],
    [2, [1]],
  ]);
});
