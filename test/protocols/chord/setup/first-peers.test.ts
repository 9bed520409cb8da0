// Which peers a run starts with.

import { describe, expect, test } from 'vitest';
import { hashToIdentifier } from '../../../../protocols/chord/identifiers.ts';
import { chord } from '../../../../protocols/chord/index.ts';
import { planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import type { Participant } from '../../../../sim/protocol.ts';
import { Stream } from '../../../../sim/random/stream.ts';
import type { Parts } from '../../../support/protocols/runs.ts';
import { sections } from '../../../support/protocols/words.ts';
import { formatProcess } from '../peers.ts';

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
    const ringWith = (seed: number) => {
      const join = { kind: 'join', count: 2, arguments: {} } as const;
      const actions = [{ atUs: SECOND, action: join }];
      const simulation = new Simulation(planOf(chord, { nodes: 8, seed, actions, durationUs: 20 * SECOND }));
      simulation.run();
      return processes(simulation).map(({ state }) => state.me.id);
    };
    const rings = [1, 2, 3].map(ringWith);
    expect(new Set(rings.flat()).size).toBe(3 * 10);
    expect(ringWith(3)).toEqual(rings[2]);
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
});

describe.each([
  ['described', 1, 5],
  ['paper', 1, 90],
  ['correct', 4, 90],
])('a staggered start, %s', (variant, firstPeers, settleSeconds) => {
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
    expect(count()).toBe(firstPeers);
    simulation.runUntil((nodes - firstPeers) * 4 * SECOND - 1);
    expect(count()).toBe(nodes - 1);
    simulation.runUntil(((nodes - firstPeers) * 4 + settleSeconds) * SECOND);
    expect(count()).toBe(nodes);
    const { world, judged } = simulation;
    expect(chord.properties['ideal ring'].check(world, judged as never)).toBe(null);
  });
});

const { membership } = chord;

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
  const text = Object.entries(cases).map(([title, [parts, absent]]) => [
    title,
    populated(parts, absent).map(formatProcess),
  ]);
  await expect(sections(Object.fromEntries(text))).toMatchFileSnapshot('testdata/population.txt');
});

test('there are 16 peers by default, and all know the same 8 of them', () => {
  const specs = populated({});
  expect(specs.map(({ boot }) => boot.bootstraps.length)).toEqual(new Array(16).fill(8));
});
