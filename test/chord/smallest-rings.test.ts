// Rings of one to four peers, and peers that know next to nothing.
import { describe, expect, test } from 'vitest';
import { closestPrecedingNode } from '../../protocols/chord/chord.ts';
import { chord } from '../../protocols/chord/index.ts';
import {
  type MembershipTimeline,
  wasSuccessor,
  withMember,
  withoutMember,
} from '../../protocols/chord/judge/timeline.ts';
import { peer as machine } from '../../protocols/chord/peer.ts';
import { describe as texts } from '../../protocols/chord/show/describe.ts';
import { blankState } from '../../protocols/chord/state.ts';
import type { ChordTypes } from '../../protocols/chord/types.ts';
import { SECOND, stepOf } from '../../sim/index.ts';
import { momentOf } from '../support/protocols/random-runs.ts';
import { contextOf } from '../support/protocols/runs.ts';
import { files, p } from './conversation.ts';
import { DOWN, worldOf } from './given-world.ts';

test('in every history of three changes among four peers, the judge knows who was the successor of each key', () => {
  const ids = [0, 1, 3, 4];
  const successorIn = ({ members }: MembershipTimeline, key: number) =>
    members.find(({ id }) => id >= key) ?? members[0];
  const mistakes: string[] = [];
  const explore = (history: readonly MembershipTimeline[]): void => {
    const now = history[history.length - 1];
    for (let key = 0; key < 6; key++) {
      const successors = history.map((timeline) => successorIn(timeline, key));
      for (const id of ids) {
        if (wasSuccessor(now, history[0], key, p(id)) === successors.includes(p(id))) continue;
        mistakes.push(
          `${id} for key ${key} in ${history.map(({ members }) => members.map((one) => one.id)).join(' → ')}`,
        );
      }
    }
    if (history.length === 4) return;
    for (const peer of ids.map(p)) {
      explore([...history, (now.members.includes(peer) ? withoutMember : withMember)(now, peer)]);
    }
  };
  for (let bits = 0; bits < 16; bits++) {
    const members = ids.filter((_, i) => (bits >> i) % 2 === 1).map(p);
    // Peer 5 has left before the question: that change must not count.
    explore([withoutMember({ members: [...members, p(5)], changes: null }, p(5))]);
  }
  expect(mistakes.slice(0, 3)).toEqual([]);
});

describe('the only member', () => {
  test('is responsible for all files that are in place', () => {
    const { world, judged } = worldOf([0], { placed: [5, 6, 7] });
    expect(judged.placed).toEqual(files(5, 6, 7));
    expect(chord.gauges?.(world, judged)).toEqual({
      members: 1,
      appendages: 0,
      'successor staleness': 0,
      'finger staleness': 0,
      'dead fingers': 0,
      'keys per peer': 3,
      'keys per peer p1': 3,
      'keys per peer p99': 3,
      'keys per peer max': 3,
      'peers without keys': 0,
      'keys per host': 3,
      'keys per host p1': 3,
      'keys per host p99': 3,
      'keys per host max': 3,
      'hosts without keys': 0,
      'files held per peer': 3,
    });
  });

  test('is the right successor of a peer that has crashed', () => {
    const { world, judged } = worldOf([0, 16], { peers: { 0: DOWN } });
    expect(chord.view(world, judged, { selected: 0 }).selected?.successors).toEqual([
      { id: 16, state: 'right' },
      { id: 0, state: 'broken' },
    ]);
  });

  test('is the only one with given pointers, and the others wait for the script', () => {
    const participants = 'participants: { ana: { id: 1 }, ben: { id: 2, successors: [ben] }, eva: { id: 3 } }';
    const { world } = momentOf(chord, `duration: 1m, config: { maintenance: off }, ${participants}`, 30 * SECOND);
    expect([0, 1, 2].map((address) => world.process(address).state.phase)).toEqual(['waiting', 'member', 'waiting']);
  });
});

test('a member without a list has no arc to a successor', () => {
  const { world, judged } = worldOf([0, 16], { peers: { 0: { list: [] } } });
  expect(chord.view(world, judged, { selected: null }).peers.map(({ successor }) => successor)).toEqual([
    null,
    { id: 0, state: 'right' },
  ]);
});

test('a peer that has no fingers yet goes by its list', () => {
  const state = { ...blankState({ me: p(21), bootstraps: [] }), successors: [-30, 32].map(p) };
  expect([31, 50].map((key) => closestPrecedingNode(state, key, 64))).toEqual([null, p(32)]);
});

test('a short list is not filled up by a leaver that is only a finger', () => {
  const { world } = worldOf([1, 21, 32, 38, 56], { peers: { 21: { list: [32] } } });
  const message = { kind: 'leaving', peer: p(56), predecessor: p(38), successors: [p(1)] } as const;
  const { state } = stepOf(
    machine,
    world.process(21).state,
    { kind: 'datagram', from: 56, group: null, message },
    contextOf<ChordTypes>(world.config, 21),
  );
  expect([state.successors, state.fingers]).toEqual([[p(32)], [32, 32, 32, 32, 38, 1].map(p)]);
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

test('the info of a peer that the scenario does not name has no address', () => {
  const { config } = worldOf([1]).world;
  const info = { kind: 'info', me: p(1), predecessor: null, successors: [p(1)], files: [] } as const;
  expect(texts.answer?.(info, { operation: { kind: 'info' }, config, nameOf: String })).toEqual({
    text: '',
    table: {
      columns: ['me', '1'],
      rows: [
        ['predecessor', 'not known'],
        ['successor', '1'],
        ['files', 'none'],
      ],
    },
  });
});
