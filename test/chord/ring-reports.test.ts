// What properties, gauges and the summary say of given rings. `-u` writes the new text.
import { describe, expect, test } from 'vitest';
import { chord } from '../../protocols/chord/index.ts';
import { captureRing, findRings } from '../../protocols/chord/judge/ground-truth.ts';
import type { JudgeState } from '../../protocols/chord/judge/state.ts';
import { blankState, type PeerState } from '../../protocols/chord/state.ts';
import type { ChordTypes } from '../../protocols/chord/types.ts';
import { formatNumber, type RunSummary, SECOND } from '../../sim/index.ts';
import { sections } from '../support/protocols/words.ts';
import { files, p } from './conversation.ts';
import { DOWN, type GivenPeer, type Moment, worldOf } from './given-world.ts';

const IDS = [0, 10, 20, 30, 40, 50];
const upTo = (count: number, step = 1) => Array.from({ length: count }, (_, i) => i * step);
const each = (ids: readonly number[], peer: (id: number) => GivenPeer) =>
  Object.fromEntries(ids.map((id) => [id, peer(id)]));
const lists = (given: Readonly<Record<number, readonly number[]>>): Moment => ({
  peers: each(Object.keys(given).map(Number), (id) => ({ list: given[id] })),
});

const RINGS: Readonly<Record<string, readonly [readonly number[], Moment]>> = {
  ideal: [IDS, { placed: [0, 5, 10, 11, 55] }],
  'just enough principals': [[0, 10, 20], {}],
  'two members': [[0, 10], { placed: [5], settings: { replicas: 3 } }],
  'one member': [[10], {}],
  'one member with a dead predecessor': [[0, 10], { peers: { 0: DOWN, 10: { list: [10], fingers: [10] } } }],
  'no member': [[0, 10], { placed: [5], peers: { 0: DOWN, 10: DOWN } }],
  'a crash': [IDS, { placed: [15, 25], peers: { 20: DOWN, 0: { name: 'ana' } } }],
  'a member that is skipped': [IDS, lists({ 0: [10, 30], 10: [30, 40] })],
  'two rings': [IDS, lists({ 0: [20], 20: [40], 40: [0], 10: [30], 30: [50], 50: [10] })],
  'a ring that goes round twice': [IDS, lists({ 0: [20], 20: [40], 40: [10], 10: [30], 30: [50], 50: [0] })],
  'an appendage that merges at the wrong place': [[0, 10, 20, 30], lists({ 0: [10], 10: [20], 20: [0], 30: [20] })],
  'two members that are cut off': [IDS, lists({ 0: [30], 10: [-11], 20: [10] })],
  'an appendage that goes past the ring': [IDS, lists({ 0: [30], 10: [40], 30: [50], 40: [20], 20: [30] })],
  'a chain of appendages': [IDS, lists({ 0: [40] })],
  'a chain that is cut off': [IDS, lists({ 0: [40], 10: [30], 30: [20], 20: [] })],
  'a list with an entry twice': [IDS, lists({ 10: [20, 20] })],
  'a list out of order': [IDS, lists({ 10: [30, 20] })],
  'no predecessor': [IDS, { peers: { 10: { before: null } } }],
  'a first finger that is not known': [IDS, { peers: { 10: { fingers: [null, 20, 20, 20, null, 50] } } }],
  'an outdated finger': [IDS, { peers: { 10: { fingers: [20, 20, 20, 20, 40, 50] } } }],
  'eight members without a list': [upTo(8), { peers: each(upTo(8), () => ({ list: [] })) }],
  'nine members that are rings of their own': [upTo(9), { peers: each(upTo(9), (id) => ({ list: [id] })) }],
  'files at other peers': [
    IDS,
    {
      placed: [5, 15, 45],
      peers: { ...each(IDS, () => ({ store: [] })), 0: { store: [45] }, 20: { store: [5] }, 40: { store: [15] } },
    },
  ],
  'three lost files': [IDS, { placed: [1, 2, 3], peers: each(IDS, () => ({ store: [] })) }],
  'five lost files': [IDS, { placed: [1, 2, 3, 4, 5], peers: each(IDS, () => ({ store: [] })) }],
  'a last copy that is missing': [IDS, { placed: [45], peers: { 0: { store: [] } } }],
  'hosts with several places': [
    IDS,
    { placed: [1, 2, 3, 11, 21], peers: each(IDS, (id) => ({ host: id < 25 ? 'a' : String(id) })) },
  ],
};

test('each broken property has its sentence and its peers; gauges that are 0 are left out', async () => {
  const text = Object.entries(RINGS).map(([title, [ids, moment]]) => {
    const { world, judged } = worldOf(ids, moment);
    const broken = Object.entries(chord.properties).flatMap(([name, { check }]) => {
      const violation = check(world, judged);
      return violation === null ? [] : `${name}: ${violation.message} <${violation.processes.join(' ')}>`;
    });
    const gauges = Object.entries(chord.gauges?.(world, judged) ?? {}).filter(([, value]) => value !== 0);
    return [title, [...broken, gauges.map(([name, value]) => `${name} ${formatNumber(value, 3)}`).join('; ')]];
  });
  await expect(sections(Object.fromEntries(text))).toMatchFileSnapshot('ring-reports.txt');
});

test('a property is checked again after a change of what it reads, and only then', () => {
  const state = blankState({ me: p(1), bootstraps: [] });
  const changes: Partial<PeerState> = {
    successors: [p(2)],
    phase: 'member',
    predecessor: p(2),
    fingers: [p(2)],
    store: files(1),
    busy: true,
  };
  const reads = (name: string) =>
    Object.entries(changes)
      .filter(([key, value]) => chord.properties[name].touchedBy?.(state, { ...state, [key]: value }))
      .map(([key]) => key);
  for (const name of Object.keys(chord.properties)) {
    const ofRing = name.startsWith('ideal')
      ? ['successors', 'phase', 'predecessor', 'fingers']
      : ['successors', 'phase'];
    expect(reads(name), name).toEqual(name.includes('key') ? ['store'] : ofRing);
  }
});

test('rings and predecessors are worked out once while members and best successors stay the same', () => {
  const { world, judged } = worldOf(IDS);
  const [first, second] = [0, 1].map(() => captureRing(world, judged.timeline.members));
  expect(second.before).toBe(first.before);
  expect(findRings(second)).toBe(findRings(first));
});

test('gauges count the fingers again when the members are others', () => {
  const { world, judged } = worldOf(IDS);
  const without = chord.judge.observe(judged, { kind: 'stopped', address: 20, status: 'down' }, world);
  expect([judged, without].map((one) => chord.gauges?.(world, one)['dead fingers'])).toEqual([0, 0.2]);
});

describe('the summary', () => {
  const { world, judged } = worldOf(IDS);
  const ended: Record<string, number> = { any: 35, aborted: 5, failed: 4, wrong: 2, stale: 1 };
  const run: RunSummary<ChordTypes, JudgeState> = {
    world,
    judged: { ...judged, falseDeaths: 3 },
    measuredFromUs: SECOND,
    before: { judged: { ...judged, falseDeaths: 1 }, gauges: {}, sentByKind: {}, processUpUs: 0 },
    countEnded: (_operation, verdict = 'any') => ended[verdict],
    sentByKind: { ping: 7, notify: 3, nextHop: 100, store: 100 },
    holdsSinceUs: {},
    lastDisturbanceUs: null,
    processUpUs: 4 * SECOND,
  };

  test('counts maintenance, and bad lookups among all that ended', () => {
    expect(chord.summary?.(run)).toStrictEqual({
      'live peers taken for dead': 3,
      'maintenance messages': 10,
      'maintenance rate': 2.5,
      'failed lookups per 10,000': 1000,
      'incorrect lookups per 10,000': 750,
    });
  });

  test.each([
    [7, 3, 4],
    [7, null, 7],
    [3, 7, 0],
    [null, 3, Infinity],
  ])('a ring that is ideal since %s, disturbed at %s, converged in %s', (sinceUs, lastDisturbanceUs, us) => {
    expect(
      chord.summary?.({ ...run, holdsSinceUs: { 'ideal ring': sinceUs }, lastDisturbanceUs })['convergence time'],
    ).toBe(us);
  });
});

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
