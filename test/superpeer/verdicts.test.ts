// What the judge, the properties and the explanations say at the exact moments where they change their mind.
// A message takes 50 ms: a registration that is sent at 0 arrives at 150 ms, and is confirmed at 200 ms.

import { describe, expect, test } from 'vitest';
import { superpeer } from '../../protocols/superpeer/index.ts';
import { explain, explainDark, flaws } from '../../protocols/superpeer/judge/explain.ts';
import { liveSuperpeers } from '../../protocols/superpeer/judge/ground-truth.ts';
import { PROPERTIES } from '../../protocols/superpeer/judge/properties.ts';
import type { JudgeState } from '../../protocols/superpeer/judge/state.ts';
import type { PeerState, State } from '../../protocols/superpeer/state.ts';
import type { SuperpeerOperation, SuperpeerOutcome, SuperpeerTypes } from '../../protocols/superpeer/types.ts';
import { MILLISECOND as MS, type RunSummary, SECOND } from '../../sim/index.ts';
import { momentOf, recordOf } from '../support/protocols/random-runs.ts';

/** The superpeers are 0 and 1, and the balancer is 2. */
const [ZOE, ANA, EVA] = [3, 4, 5];
const CORRECT = { verdict: 'correct' };
const INDEXED = { kind: 'indexed' } as const;

function moment(us: number, script = '', config = '', more = '') {
  const participants = `participants: {
    zoe: { files: [z, a], via: superpeer-1 }, ana: { files: [b], via: superpeer-1 }, eva: { files: [c], via: superpeer-2 } }`;
  const scenario = `duration: 2m, ${more} config: { superpeers: 2, ${config} }, ${participants}, script: [${script}]`;
  const now = momentOf(superpeer, scenario, us);
  const { world, judged } = now;
  const rate = (operation: SuperpeerOperation, outcome: SuperpeerOutcome | null, startUs = us, atStart = judged) =>
    superpeer.judge.verdict(judged, atStart, recordOf<SuperpeerTypes>(ZOE, operation, outcome, startUs), world);
  const check = (name: string) => superpeer.properties[name].check(world, judged);
  return { ...now, rate, check };
}

const RESTART = '{ at: 1s, crash: { nodes: superpeer-1, restart: after 1ms } }';
/** The peers notice nothing for a long time. */
const ASLEEP = '{ at: 500ms, pause: [zoe, ana] }';

describe('"not found"', () => {
  const nothing = [
    { kind: 'search', name: 'a' },
    { kind: 'notFound', incomplete: false },
  ] as const;

  test('is a false negative from the moment at which an index has the file', () => {
    const { rate } = moment(SECOND);
    expect(rate(...nothing, 150 * MS - 1).verdict).toBe('unserved');
    expect(rate(...nothing, 150 * MS)).toEqual({
      verdict: 'false negative',
      why: 'a was not found, but zoe had it all the time',
    });
  });

  test('is right if the peer has unregistered, although it still runs', () => {
    expect(moment(1_150 * MS, '{ at: 1s, leave: zoe }').rate(...nothing)).toEqual(CORRECT);
  });
});

describe('a list of resources', () => {
  const list = (names: readonly string[], superpeer = 0) =>
    [
      { kind: 'listResources' },
      { kind: 'resources', superpeer, entries: names.map((name) => ({ name, peers: [] })) },
    ] as const;

  test('must have all that its peers had registered when the question was asked', () => {
    const { rate } = moment(SECOND);
    expect(rate(...list(['a', 'b', 'z']))).toEqual(CORRECT);
    expect(rate(...list(['b']), 150 * MS - 1)).toEqual(CORRECT);
    expect(rate(...list(['b']), 150 * MS)).toEqual({
      verdict: 'false negative',
      why: 'its peers had a, z all the time',
    });
  });

  test('may leave out a peer that did not yet know of its registration then', () => {
    expect(moment(SECOND).rate(...list([]), 150 * MS, moment(150 * MS).judged)).toEqual(CORRECT);
  });

  test('may leave out a dead peer, even if a peer of another superpeer has its file', () => {
    const script = '{ at: 1s, addResource: { node: eva, resource: b } }, { at: 2s, crash: ana }';
    expect(moment(3 * SECOND, script).rate(...list(['a', 'z']))).toEqual(CORRECT);
  });

  test('is stale with a file that only dead peers have', () => {
    const script = '{ at: 1s, addResource: { node: ana, resource: a } }, { at: 2s, crash: zoe }';
    const why = 'none of its live peers has z';
    expect(moment(3 * SECOND, script).rate(...list(['a', 'b', 'z']))).toEqual({ verdict: 'stale', why });
  });

  test('of a superpeer that has restarted has forgotten its peers', () => {
    const why = 'its peers had a, b, z all the time';
    expect(moment(2 * SECOND, `${ASLEEP}, ${RESTART}`).rate(...list([]))).toEqual({ verdict: 'forgotten', why });
  });

  test('must come from a superpeer', () => {
    expect(moment(SECOND).rate(...list([], ANA))).toEqual({ verdict: 'wrong', why: 'no superpeer answered' });
  });
});

describe('a change that the index does not have yet', () => {
  const SWAP = '{ at: 1s, changeResource: { node: zoe, resource: a, into: new } }';
  const lost = (name: string) => ({ verdict: 'lost', why: `a live superpeer does not know that zoe changed ${name}` });

  test.each<[SuperpeerOperation, object]>([
    [{ kind: 'removeResource', name: 'a' }, lost('a')],
    [{ kind: 'addResource', name: 'new' }, lost('new')],
    [{ kind: 'changeResource', from: 'a', to: 'new' }, lost('a')],
    [{ kind: 'changeResource', from: 'other', to: 'new' }, lost('new')],
    // The peer has changed these again since.
    [{ kind: 'addResource', name: 'other' }, CORRECT],
    [{ kind: 'removeResource', name: 'z' }, CORRECT],
    // These change nothing.
    [{ kind: 'changeResource', from: 'a', to: 'a' }, CORRECT],
    [{ kind: 'search', name: 'a' }, CORRECT],
  ])('%j', (operation, judgement) => {
    expect(moment(1_150 * MS - 1, SWAP).rate(operation, INDEXED)).toEqual(judgement);
    expect(moment(1_150 * MS, SWAP).rate(operation, INDEXED)).toEqual(CORRECT);
  });

  test('is lost if no live superpeer has the peer', () => {
    const why = 'no live superpeer has registered zoe';
    expect(moment(SECOND, RESTART).rate({ kind: 'addResource', name: 'a' }, INDEXED)).toEqual({ verdict: 'lost', why });
  });
});

test.each([
  [[1, 0], '', 'redundancy: 2', null],
  [[0], '', 'redundancy: 2', 'superpeer-1, superpeer-2 have'],
  [[0, 2], '', 'redundancy: 2', 'superpeer-1, superpeer-2 have'],
  [[0, 1], '', '', 'superpeer-1 has'],
  [[0], RESTART, '', 'no live superpeer has'],
  [[], RESTART, '', null],
])('a peer names %j as its superpeers, with the script "%s" and "%s"', (superpeers, script, config, who) => {
  const judgement = moment(SECOND, script, config).rate({ kind: 'whichSuperpeer' }, { kind: 'home', superpeers });
  expect(judgement).toEqual(who === null ? CORRECT : { verdict: 'stale', why: `${who} registered it` });
});

test('a list of superpeers is stale with each one that it is wrong about', () => {
  const rate = (active: number[], silent: number[]) =>
    moment(SECOND, RESTART).rate({ kind: 'listSuperpeers' }, { kind: 'superpeers', active, silent });
  expect([rate([1], [0]), rate([0], [1])]).toEqual([
    CORRECT,
    { verdict: 'stale', why: 'wrong about superpeer-1, superpeer-2' },
  ]);
});

test('an operation without an outcome has failed', () => {
  expect(moment(0).rate({ kind: 'listResources' }, null)).toEqual({ verdict: 'failed', why: 'there is no outcome' });
});

describe('orphans', () => {
  const CRASH = `${ASLEEP}, { at: 1s, crash: superpeer-1 }`;

  test('must be registered again after 13s, if a superpeer is left', () => {
    const check = (us: number, script = CRASH) => moment(us, script).check('re-homed in time');
    const message = 'peers that were not registered again within 13s: zoe, ana';
    expect([check(14 * SECOND), check(14 * SECOND + 1)]).toEqual([null, { message, processes: [ZOE, ANA] }]);
    expect(check(15 * SECOND, `${CRASH}, { at: 1s, crash: superpeer-2 }`)).toBeNull();
  });

  test('that were removed as dead have no such limit, and their return is no re-homing', () => {
    const script = '{ at: 1s, pause: { nodes: zoe, for: 20s } }';
    const at = (us: number) => moment(us, script, '', 'traits: { pingsPeers: true, rehomes: true },');
    const [paused, back] = [at(20 * SECOND), at(25 * SECOND)];
    expect(paused.judged.orphans).toEqual([{ peer: ZOE, sinceUs: 5 * SECOND, because: 'struck out' }]);
    expect([paused.check('re-homed in time'), back.judged.orphans, back.judged.rehoming.count]).toEqual([null, [], 0]);
  });

  test('count once if both partners end together', () => {
    const { judged } = moment(SECOND, '{ at: 1s, crash: superpeer }', 'redundancy: 2');
    expect(judged.orphans).toEqual(
      [ZOE, ANA, EVA].map((peer) => ({ peer, sinceUs: SECOND, because: 'superpeer ended' })),
    );
  });

  test('are named in the reason why peers shut down', () => {
    const why = (script: string) => {
      const { world, judged } = moment(3 * SECOND, script);
      return explainDark(world, judged);
    };
    const rule = 'Here a peer shuts down as soon as it notices that its superpeer is gone, and takes its files along.';
    expect(why(CRASH)).toEqual({
      sentences: ['superpeer-1 stopped 2s before.', rule, 'Peers check this every 2s, so zoe, ana will follow.'],
      processes: [0, ZOE, ANA],
    });
    expect(why('{ at: 1s, crash: [peer, superpeer-1] }, { at: 2s, crash: superpeer-2 }')).toEqual({
      sentences: [
        'superpeer-1 stopped 2s before, and superpeer-2 stopped 1s before.',
        rule,
        'Peers check this every 2s.',
      ],
      processes: [0, 1],
    });
    expect(why(`${ASLEEP}, ${RESTART}`)).toBeNull();
  });
});

describe('the balancer', () => {
  const uneven = (counts: string) => ({
    message: `peers that the balancer assigned to each live group: ${counts}`,
    processes: [],
  });
  const check = (handed: readonly number[], script = '', config = '') => {
    const { world, judged } = moment(3 * SECOND, script, config);
    return PROPERTIES['hands out evenly'].check(world, { ...judged, handed });
  };

  test('may give a group one peer more than another, but not two', () => {
    expect([check([4, 3]), check([3, 5]), check([1]), check([2])]).toEqual([
      null,
      uneven('3, 5'),
      null,
      uneven('2, 0'),
    ]);
  });

  test('is not asked about dead groups, or if it does not take turns', () => {
    const others = [
      check([0, 5], '{ at: 1s, crash: superpeer-1 }'),
      check([0, 5], '{ at: 1s, crash: superpeer }'),
      check([0, 5], '', 'balance: leastLoaded'),
      check([0, 5], '', 'balancer: false'),
    ];
    expect(others).toEqual([null, null, null, null]);
  });

  test('has a count for a superpeer that joins later, and begins again after a restart', () => {
    const script = `{ at: 1s, join: { role: superpeer } }, { at: 2s, join: 4 },
      { at: 3s, crash: { nodes: balancer, restart: after 1s } }`;
    const handed = [3, 4].map((seconds) => moment(seconds * SECOND, script).judged.handed);
    expect(handed).toEqual([
      [2, 1, 0, 0, 0, 0, 1],
      [0, 0],
    ]);
  });

  test('must know which superpeers are alive, while it runs', () => {
    const check = (down: string) => moment(SECOND, `{ at: 1s, crash: [${down}] }`).check('superpeers know each other');
    const message = 'balancer believes that superpeer-1 is alive, but it is not';
    expect([check('superpeer'), check('superpeer, balancer')]).toEqual([{ message, processes: [2, 0] }, null]);
  });
});

test('the judge and the properties look again when a peer changes its phase, its files or a partner', () => {
  const before = moment(SECOND).world.process(ZOE).state as PeerState;
  const [partner] = before.partners;
  const changes: Partial<PeerState>[] = [
    { phase: 'leaving' },
    { resources: [] },
    ...[{ superpeer: 1 }, { lost: true }, { confirmed: null }, { confirmed: 7 }].map((one) => ({
      partners: [{ ...partner, ...one }],
    })),
    { answered: 1 },
  ];
  const asked = (looks?: (before: State, after: State) => boolean) =>
    changes.map((one) => looks?.(before, { ...before, ...one }));
  expect(asked(superpeer.judge.watches)).toEqual([true, true, true, true, true, false, false]);
  expect(asked(PROPERTIES['indexes accurate'].touchedBy)).toEqual([true, true, true, true, true, true, false]);
});

test('each live superpeer counts once, also those that have joined one after the other', () => {
  const script = '{ at: 1s, join: { role: superpeer, count: 3 } }, { at: 1s, join: 1 }, { at: 2s, crash: 8 }';
  const liveAt = (us: number) => liveSuperpeers(moment(us, script).world).map(([address]) => address);
  expect(liveAt(SECOND)).toEqual([0, 1, 6, 7, 8]);
  expect(liveAt(2 * SECOND)).toEqual([0, 1, 6, 7]);
});

describe('numbers', () => {
  test('the gauges count only live superpeers', () => {
    const at = (script: string) => {
      const { world, judged } = moment(SECOND, script);
      return Object.values(superpeer.gauges!(world, judged));
    };
    // Live, orphaned and dark peers; stale entries; the mean and the most peers of a superpeer.
    expect(at('{ at: 1s, crash: zoe }')).toEqual([2, 0, 0, 2, 1.5, 2]);
    expect(at('{ at: 1s, crash: superpeer }')).toEqual([3, 3, 0, 0, 0, 0]);
  });

  test('a run without searches and superpeers has had no failure and no load', () => {
    const run = moment(SECOND, '{ at: 1s, crash: superpeer }').simulation.summary() as RunSummary<
      SuperpeerTypes,
      JudgeState
    >;
    expect(Object.entries(superpeer.summary!(run)).filter(([, value]) => value !== 0)).toEqual([['success ratio', 1]]);
  });
});

test('only an answer that names a dead peer has a reason', () => {
  const { world } = moment(3 * SECOND, '{ at: 1s, crash: eva }');
  const why = (peer: number) =>
    explain(recordOf<SuperpeerTypes>(ZOE, { kind: 'search', name: 'c' }, { kind: 'found', peer, superpeer: 1 }), world);
  const sentences = ['eva stopped 2s before, but superpeer-2 still had it in its index.'];
  expect([why(EVA), why(ANA)]).toEqual([{ sentences, processes: [EVA, 1] }, null]);
});

test('each flaw is a trait, and breaks verdicts and properties that exist', async () => {
  const known = ['aborted', ...Object.keys(superpeer.judge.verdicts), ...Object.keys(PROPERTIES)];
  expect(Object.keys(superpeer.variants.hardened.traits)).toEqual(expect.arrayContaining(Object.keys(flaws)));
  expect(known).toEqual(expect.arrayContaining(Object.values(flaws).flatMap(({ breaks }) => breaks)));
  const lines = Object.entries(flaws).map(
    ([trait, { sentence, breaks }]) => `${trait}: ${sentence}\n  ${breaks.join(', ')}\n`,
  );
  await expect(lines.join('')).toMatchFileSnapshot('flaw-sentences.txt');
});
