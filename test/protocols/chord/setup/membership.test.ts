// Which peers a run starts with, and how others join, leave and return.

import { describe, expect, test } from 'vitest';
import { hashToIdentifier } from '../../../../protocols/chord/identifiers.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import type { ChordTypes } from '../../../../protocols/chord/types.ts';
import { planOf, type Random, SECOND, Simulation } from '../../../../sim/index.ts';
import type { Participant, ProcessSpec } from '../../../../sim/protocol.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import { momentOf } from '../../../support/protocols/random-runs.ts';
import type { Parts } from '../../../support/protocols/runs.ts';
import { sections } from '../../../support/protocols/words.ts';
import { p, show } from '../conversation.ts';
import { INSTANTLY, Script } from '../script.ts';
import { DOWN, type Moment, worldOf } from '../stub-world.ts';

type Settings = Readonly<Record<string, unknown>>;

function started(nodes: number | null, settings: Settings, variant = 'paper', durationUs = 60 * SECOND) {
  return new Simulation(planOf(chord, { nodes, settings, variant, durationUs }), { freeze: true });
}

function processes({ world }: ReturnType<typeof started>) {
  return Array.from({ length: world.size }, (_, address) => world.process(address));
}

describe('the start', () => {
  test('peers are n0, n1, …, with the SHA-1 of their addresses for identifiers', () => {
    const peers = processes(started(4, { idBits: 32 }));
    expect(peers.map(({ name }) => name)).toEqual(['n0', 'n1', 'n2', 'n3']);
    expect(peers.map(({ state }) => state.me.id)).toEqual(
      peers.map(({ name }) => hashToIdentifier(`${name}.seed-1`, 32)),
    );
  });

  test('every seed has a ring of its own, newcomers included', () => {
    const ring = (seed: number) => {
      const join = { kind: 'join', count: 2, arguments: {} } as const;
      const actions = [{ atUs: SECOND, action: join }];
      const simulation = new Simulation(planOf(chord, { nodes: 8, seed, actions, durationUs: 20 * SECOND }));
      simulation.run();
      return processes(simulation).map(({ state }) => state.me.id);
    };
    const rings = [1, 2, 3].map(ring);
    expect(new Set(rings.flat()).size).toBe(3 * 10);
    expect(ring(3)).toEqual(rings[2]);
  });

  test('every peer of a crowded circle has an identifier of its own', () => {
    const ids = processes(started(16, { idBits: 4, successors: 2 })).map(({ state }) => state.me.id);
    expect(ids.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 16 }, (_, i) => i));
  });

  test('explicit identifiers name the processes', () => {
    expect(processes(started(null, { idBits: 6, ids: [8, 1, 56] })).map(({ name }) => name)).toEqual(['8', '1', '56']);
  });

  test('virtual nodes of a host are several places on the ring', () => {
    const peers = processes(started(3, { virtualNodes: 2 }));
    expect(peers.map(({ name, host }) => [name, host])).toEqual([
      ['n0.0', 'n0'],
      ['n0.1', 'n0'],
      ['n1.0', 'n1'],
      ['n1.1', 'n1'],
      ['n2.0', 'n2'],
      ['n2.1', 'n2'],
    ]);
    expect(new Set(peers.map(({ state }) => state.me.id)).size).toBe(6);
  });

  test('all boots of an ideal ring refer to one list of members, and to one object for each peer', () => {
    const peers = processes(started(50, { idBits: 24 }));
    const { members } = peers[0].boot;
    for (const { boot, state } of peers) {
      expect(boot.members).toBe(members);
      expect(members?.[boot.index]).toBe(state.me);
      for (const finger of state.fingers) expect(members).toContain(finger);
    }
  });

  test.each([
    ['ids that do not fit', null, { idBits: 4, ids: [3, 16] }, 'paper', /16 does not fit/],
    ['ids that are there twice', null, { idBits: 4, ids: [3, 5, 3] }, 'paper', /3 is there twice/],
    ['nodes and ids that differ', 3, { ids: [1, 2] }, 'paper', /leave nodes out/],
    ['more places than identifiers', 9, { idBits: 3 }, 'paper', /9 places on a ring of 8/],
    ['more copies than successors can keep', 9, { successors: 2, replicas: 4 }, 'paper', /successors: 3 or more/],
    ['too few principals', 4, { successors: 4 }, 'correct', /successors \+ 1 = 5/],
  ])('refuses %s', (_what, nodes, settings, variant, message) => {
    expect(() => started(nodes, settings, variant)).toThrow(message);
  });

  test('refuses traits that there are not', () => {
    expect(() => planOf(chord, { traits: { rectifys: true } })).toThrow(/no trait "rectifys"/);
  });
});

describe.each([
  ['described', 1, 5],
  ['paper', 1, 90],
  ['correct', 4, 90],
])('a staggered start, %s', (variant, founders, settleSeconds) => {
  test('peers join one by one and end in an ideal ring', () => {
    const nodes = 12;
    const settings = { idBits: 10, successors: 3, start: 'staggered', joinEvery: '4s' };
    const simulation = new Simulation(
      planOf(chord, {
        nodes,
        settings,
        variant,
        durationUs: 600 * SECOND,
        network: { latency: { kind: 'constant', us: 20_000 } },
      }),
      { freeze: true },
    );
    const count = () => processes(simulation).filter(({ state }) => state.phase === 'member').length;
    expect(count()).toBe(founders);
    simulation.runUntil((nodes - founders) * 4 * SECOND - 1);
    expect(count()).toBe(nodes - 1);
    simulation.runUntil(((nodes - founders) * 4 + settleSeconds) * SECOND);
    expect(count()).toBe(nodes);
    const { world, judged } = simulation;
    expect(chord.properties['ideal ring'].check(world, judged as never)).toBe(null);
  });
});

describe('joins and returns', () => {
  const IDS = [5, 20, 35, 50];
  const moving = (variant: string) =>
    new Script({ variant, settings: { idBits: 6, ids: IDS, successors: 3, replicas: 2 }, network: INSTANTLY });

  test('a joiner without an identifier of its own takes a free one, and is named by it', () => {
    const script = moving('paper').do({ kind: 'join', arguments: {}, count: 1 });
    const { state, name } = script.simulation.world.process(4);
    expect(name).toBe(String(state.me.id));
    expect(IDS).not.toContain(state.me.id);
  });

  test('no peer joins at a place that is taken', () => {
    expect(moving('paper').join(20).simulation.world.size).toBe(4);
  });

  test('a full ring takes no newcomer', () => {
    const script = new Script({
      variant: 'paper',
      settings: { idBits: 3, ids: [0, 4], successors: 1 },
      network: INSTANTLY,
    });
    script.do({ kind: 'join', arguments: {}, count: 20 });
    expect(script.simulation.world.size).toBe(8);
  });

  test.each(['paper', 'correct'])('%s: a peer that restarts joins again and the ring is ideal', (variant) => {
    const script = moving(variant);
    script.fail(20);
    script.simulation.runUntil(60 * SECOND);
    expect(script.violation('ideal ring')).toBe(null);
    expect(script.list(5)).toEqual([35, 50, 5]);
    script.restart(20);
    script.simulation.runUntil(180 * SECOND);
    expect(script.process(20).incarnation).toBe(2);
    expect(script.violation('ideal ring')).toBe(null);
    expect(script.list(5)).toEqual([20, 35, 50]);
  });

  test.each(['described', 'paper', 'correct'])('%s: a leaver leaves no gap', (variant) => {
    const script = moving(variant);
    script.leave(20);
    expect(script.process(20).status).toBe('gone');
    expect(script.violation('valid ring')).toBe(null);
    expect(script.list(5)[0]).toBe(35);
    script.simulation.runUntil(60 * SECOND);
    expect(script.violation('ideal ring')).toBe(null);
  });

  test('the paper’s joiner whose only successor is dead knows no peer, and looks its place up again', () => {
    const script = Script.still('paper', 6, IDS, { successors: 3 });
    script.fail(35);
    script.join(30, 5);
    expect(script.list(30), '20 has not noticed that 35 is dead').toEqual([35]);
    expect(script.violation('connected appendages')).toBe('30: no way to a ring');
    script.at(20, 'update').at(30, 'update');
    expect([script.list(30), script.state(30).phase]).toEqual([[], 'member']);
    script.simulation.runUntil(script.simulation.nowUs + 5 * SECOND);
    expect(script.list(30)).toEqual([50]);
    expect(script.violation('connected appendages')).toBe(null);
  });
});

const { membership, operations } = chord;

function specText(spec: ProcessSpec<ChordTypes> | null): string {
  if (spec === null) return 'no process';
  const { name, host, again, boot } = spec;
  return `${name}${host === null ? '' : ` on ${host}`}${again === undefined ? '' : ', again'}: ${show(boot)}`;
}

function populated({ settings, ...parts }: Parts, absent: readonly number[] = []) {
  const { config, nodes, participants, seed } = planOf(chord, { ...parts, settings: { idBits: 6, ...settings } });
  return membership.populate(config, { nodes, participants, seed, random: new Stream(1), absent: new Set(absent) });
}

function people(all: Readonly<Record<string, Readonly<Record<string, unknown>>>>): Participant[] {
  return Object.entries(all).map(([name, { host = null, ...settings }]) => ({
    name,
    entry: name,
    role: 'peer',
    host: host as string | null,
    settings,
  }));
}

test('the processes of the start', async () => {
  const cases: Readonly<Record<string, readonly [Parts, (readonly number[])?]>> = {
    'an ideal ring with files': [{ nodes: 3, settings: { files: { perPeer: 2 } } }],
    'files that are not shared yet': [{ nodes: 1, settings: { files: { perPeer: 2, shared: 'by upload' } } }],
    'a staggered start': [{ nodes: 4, settings: { start: 'staggered' } }],
    'a staggered start from principals': [
      { variant: 'correct', nodes: 4, settings: { start: 'staggered', successors: 2 } },
    ],
    'a manual start': [{ nodes: 2, settings: { start: 'manual' } }],
    'a peer that arrives later': [{ nodes: 2 }, [0]],
    'virtual nodes': [{ nodes: 2, settings: { virtualNodes: 2 } }],
    'identifiers, which have no virtual nodes': [{ settings: { ids: [9, 3], virtualNodes: 2 } }],
    'a full ring, where most hashes are taken': [{ nodes: 8, settings: { idBits: 3, start: 'manual' } }],
    participants: [
      {
        participants: people({
          ana: { address: 'one:80', files: ['a', 'b', 'a'] },
          ben: { id: 0, host: 'two', files: ['b'] },
          eva: { via: 'ben', files: 1 },
        }),
        settings: { start: 'manual' },
      },
    ],
    'two members that share a file': [{ participants: people({ ana: { files: ['a', 'b'] }, ben: { files: ['b'] } }) }],
    'a hash that is the identifier of a later participant': [
      { participants: people({ ana: { address: 'one:80' }, ben: { id: hashToIdentifier('one:80', 6) } }) },
    ],
    'participants with virtual nodes': [
      {
        participants: people({ ana: { address: 'one:80', files: ['a'] }, ben: { via: 'ana' } }),
        settings: { virtualNodes: 2 },
      },
    ],
    'given pointers': [
      {
        participants: people({
          ana: { id: 1, successors: ['ben'] },
          ben: { id: 2, successors: ['ana'], predecessor: 'ana' },
          eva: { id: 3 },
          tom: { id: 4, via: 'ana' },
        }),
      },
    ],
  };
  const text = Object.entries(cases).map(([title, [parts, absent]]) => [title, populated(parts, absent).map(specText)]);
  await expect(sections(Object.fromEntries(text))).toMatchFileSnapshot('testdata/population.txt');
});

test('there are 16 peers by default, and all know the same 8 of them', () => {
  const specs = populated({});
  expect(specs.map(({ boot }) => boot.bootstraps.length)).toEqual(new Array(16).fill(8));
});

describe('a newcomer', () => {
  const IDS = [1, 2, 4];
  const join = (args: Record<string, unknown>, moment: Moment = {}, random: Random = new Stream(1)) =>
    membership.join(worldOf(IDS, moment).world, args, random);
  const via = (...args: Parameters<typeof join>) => join(...args)?.boot.bootstraps.map(({ id }) => id);
  /** Draws these addresses, and then always 0; it picks the last item. */
  const drawing = (...draws: number[]) =>
    ({ int: () => draws.shift() ?? 0, pick: (all: readonly unknown[]) => all.at(-1) }) as unknown as Random;

  test('has the next free name, or the one that it is given', () => {
    const spec = (args: Record<string, unknown>, moment: Moment = {}) => specText(join({ via: 1, ...args }, moment));
    const boot = (id: number, directory = '') =>
      `{index 0, bootstraps [1], joinAfterUs 0, directory {${directory}}, me ${id}}`;
    const hash = (name: string) => hashToIdentifier(`${name}.seed-1`, 6);
    expect(spec({})).toBe(`n5: ${boot(hash('n5'))}`);
    expect(spec({}, { peers: { 1: { name: '1' }, 2: { name: 'n5' } } })).toBe(`n6: ${boot(hash('n6'))}`);
    expect(spec({}, { settings: { virtualNodes: 2 } })).toBe(`n2.1 on n2: ${boot(hash('n2.1'))}`);
    expect(spec({}, { settings: { ids: IDS } })).toBe(`${hash('n5')}: ${boot(hash('n5'))}`);
    expect(spec({ id: 63 })).toBe(`63: ${boot(63)}`);
    expect(spec({ id: 63, name: 'ana', files: ['a'] })).toBe(`ana: ${boot(63, 'shared [a]')}`);
    expect(spec({ address: 'one:80' })).toBe(`n5 on one: ${boot(hashToIdentifier('one:80', 6))}`);
    expect([spec({ id: 4 }), spec({ name: 2 })]).toEqual(['no process', 'no process']);
  });

  test('finds no place on a full ring, and must fit', () => {
    const ring = (last: number) => worldOf([last], { settings: { idBits: 3, ids: [last] } }).world;
    expect(membership.join(ring(6), {}, new Stream(1))?.name).toBe('7');
    expect(membership.join(ring(7), {}, new Stream(1))).toBe(null);
    expect(() => membership.join(ring(7), { id: 8 }, new Stream(1))).toThrow(
      'join: id 8 does not fit, idBits allows 0 to 7',
    );
  });

  test('comes back as itself, with its own files and address', () => {
    const moment = { peers: { 2: DOWN } };
    expect(specText(join({ name: 2, via: [4, 1] }, moment))).toBe(
      '2 on 2, again: {index 0, bootstraps [4 1], joinAfterUs 0, directory {}, me 2}',
    );
    for (const args of [{ files: 1 }, { address: 'one:80' }]) {
      expect(() => join({ name: 2, ...args }, moment)).toThrow(
        'join: 2 is no new peer, and comes back with its own files and address',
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

  test('without a member, joins through the peer that started first, if there is one', () => {
    const joining = (startedAtUs: number) => ({ phase: 'joining', startedAtUs }) as const;
    expect(via({}, { peers: { 1: joining(9), 2: joining(5), 4: joining(5) } })).toEqual([2]);
    expect(via({}, { peers: { 1: joining(1), 2: joining(5), 4: joining(5) } })).toEqual([1]);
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

test.each([
  ['waiting', false, false, false],
  ['joining', false, true, true],
  ['member', true, false, true],
  ['leaving', true, false, true],
] as const)(
  'a peer that is %s: on the ring %s, outside %s, has clients %s',
  (phase, isMember, isOutside, hasClients) => {
    const process = worldOf([1], { peers: { 1: { phase } } }).world.process(1);
    expect([membership.hasJoined?.(process), membership.isOutside?.(process)]).toEqual([isMember, isOutside]);
    const { lookup, stabilize } = operations;
    expect([lookup.issuable?.(process), stabilize.issuable?.(process), lookup.users?.(process)]).toEqual([
      isMember,
      isMember,
      hasClients,
    ]);
  },
);

const IDS = [0, 10, 20, 30, 40, 50];

describe('the guard lets a peer fail', () => {
  const mayFail = (id: number, moment: Moment, ids = IDS) => chord.membership.mayFail?.(worldOf(ids, moment).world, id);
  const answer = (to: number, from: number, ...list: number[]): Moment => ({
    flying: [[from, to, { kind: 'neighbours', predecessor: null, successors: list.map(p) }]],
  });

  test('if more than r principals stay', () => {
    expect([mayFail(0, {}, [0, 10, 20, 30]), mayFail(0, {}, [0, 10, 20])]).toEqual([true, false]);
  });

  test('if it is no member', () => {
    expect(mayFail(0, { peers: { 0: { phase: 'joining' } } }, [0, 10])).toBe(true);
  });

  test('unless it is the last live entry of a list', () => {
    expect([mayFail(20, { peers: { 10: DOWN } }), mayFail(40, { peers: { 10: DOWN } })]).toEqual([false, true]);
  });

  test('unless it is the last live entry of a list that is on its way to another live peer', () => {
    expect(mayFail(10, answer(0, 10, -11))).toBe(false);
    expect(mayFail(10, answer(0, 10, 20))).toBe(true);
    expect(mayFail(10, { flying: [[10, 0, { kind: 'notify', peer: p(10) }]] })).toBe(true);
    expect(mayFail(10, { ...answer(40, 10, -11), peers: { 40: DOWN } })).toBe(true);
    expect(mayFail(10, { ...answer(10, 40, -41), peers: { 40: DOWN } })).toBe(true);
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
