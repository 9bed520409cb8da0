// What the judge, the properties and the explanations say at the exact moments where they change their mind.
// A message takes 50 ms: a registration that is sent at 0 arrives at 150 ms, and is confirmed at 200 ms.

import { describe, expect, test } from 'vitest';
import { removeHolder } from '../../protocols/common/holder-index.ts';
import { supernode } from '../../protocols/supernode/index.ts';
import { explain, explainInaccuracy, flaws } from '../../protocols/supernode/judge/explain.ts';
import {
  findLocation,
  isServing,
  type SupernodeWorld,
  servesNow,
} from '../../protocols/supernode/judge/ground-truth.ts';
import { PROPERTIES } from '../../protocols/supernode/judge/properties.ts';
import type { JudgeState } from '../../protocols/supernode/judge/state.ts';
import type { SupernodeState } from '../../protocols/supernode/state.ts';
import type {
  SupernodeNote,
  SupernodeOperation,
  SupernodeOutcome,
  SupernodeTypes,
} from '../../protocols/supernode/types.ts';
import { MILLISECOND as MS, type RunSummary, SECOND } from '../../sim/index.ts';
import { momentOf, recordOf } from '../support/protocols/random-runs.ts';
import { idFor } from '../support/protocols/supernode/harness.ts';
import { sought } from './names.ts';

/** The supernodes are 0 and 1. */
const [ZOE, EVA, ANA] = [2, 3, 4];
const CORRECT = { verdict: 'correct' };

function moment(us: number, script = '', more = '') {
  const participants = 'participants: { zoe: { files: [a] }, eva: { files: [b] }, ana: { files: [c] } }';
  const now = momentOf(supernode, `duration: 1m, ${more} ${participants}, script: [${script}]`, us);
  const { world, judged } = now;
  const rate = (issuer: number, operation: SupernodeOperation, outcome: SupernodeOutcome | null, startUs = us) =>
    supernode.judge.verdict(judged, judged, recordOf<SupernodeTypes>(issuer, operation, outcome, startUs), world);
  return { ...now, rate };
}

const find = (name: string) => ({ kind: 'find', ...sought(name) }) as const;
const at = (node: string, name: string) => `http://${node}:8000/files/${name}`;
const found = (node: string, name: string) => ({ kind: 'found', location: at(node, name), via: 'index' }) as const;

/** The same world, in which the first supernode has a broken state. */
function spoiled(world: SupernodeWorld, change: (state: SupernodeState) => Partial<SupernodeState>): SupernodeWorld {
  const state = world.process(0).state as SupernodeState;
  const first = { ...world.process(0), role: 'supernode', state: { ...state, ...change(state) } };
  return Object.create(world, { process: { value: (one: number) => (one === 0 ? first : world.process(one)) } });
}

describe('a list of live nodes that is empty', () => {
  const none = [{ kind: 'alive' }, { kind: 'aliveNodes', nodes: [] }] as const;

  test('is wrong about the nodes that were registered when the question was asked', () => {
    const { rate } = moment(SECOND);
    const why = 'leaves out live, registered nodes: ana, zoe';
    expect(rate(0, ...none, 200 * MS - 1)).toEqual(CORRECT);
    expect(rate(0, ...none, 200 * MS)).toEqual({ verdict: 'false negative', why });
    expect(rate(EVA, ...none)).toEqual({ verdict: 'false negative', why: 'leaves out live, registered nodes: eva' });
  });

  test('and about those that were running, but never got registered', () => {
    const { rate } = moment(
      3 * SECOND,
      '{ at: 0s, crash: supernode-1 }, { at: 1s, crash: { nodes: ana, restart: after 1s } }',
    );
    const why = (names: string) => `leaves out live nodes that no supernode has registered: ${names}`;
    expect(rate(0, ...none, 2 * SECOND - 1)).toEqual({ verdict: 'unserved', formerly: 'correct', why: why('zoe') });
    expect(rate(0, ...none, 2 * SECOND)).toEqual({ verdict: 'unserved', formerly: 'correct', why: why('ana, zoe') });
  });
});

describe('a location', () => {
  test('is stale with the time since its node died, or without one if the node has only lost the file', () => {
    const { rate } = moment(
      3 * SECOND,
      '{ at: 1s, crash: eva }, { at: 1s, removeResource: { node: ana, resource: c } }',
    );
    expect(rate(ZOE, find('b'), found('eva', 'b'))).toEqual({
      verdict: 'stale',
      why: `${at('eva', 'b')} no longer serves b`,
      measures: { 'dead for': 2 * SECOND },
    });
    expect(rate(ZOE, find('c'), found('ana', 'c'))).toEqual({
      verdict: 'stale',
      why: `${at('ana', 'c')} no longer serves c`,
    });
  });

  test('serves a file only under its own name, at a node that exists', () => {
    const { world } = moment(SECOND, '{ at: 0s, join: { files: [a] } }');
    const locations = [
      at('zoe', 'a'),
      at('zoe', 'b'),
      at('guest-5', 'a'),
      at('guest-6', 'a'),
      'http://host-1:5000/files/a',
      'a',
    ];
    expect(locations.map((one) => servesNow(one, idFor('a'), world))).toEqual([true, false, true, false, false, false]);
    expect(locations.map((one) => findLocation(one, world)?.address)).toEqual([ZOE, ZOE, 5, undefined, 0, undefined]);
  });
});

test('of several findings the worst one counts', () => {
  const { rate } = moment(
    3 * SECOND,
    '{ at: 1s, crash: eva }, { at: 1s, crash: supernode-1 }, { at: 1s, addResource: { node: ana, resource: d } }',
  );
  const findings = [
    { id: idFor('a'), location: at('zoe', 'a') },
    { id: idFor('d'), location: null },
    { id: idFor('b'), location: at('eva', 'b') },
    { id: idFor('c'), location: null },
    { id: idFor('c'), location: at('zoe', 'a') },
  ];
  const verdicts = findings.map(
    (_, last) =>
      rate(ZOE, { kind: 'findMany', files: [] }, { kind: 'foundMany', findings: findings.slice(0, last + 1) }).verdict,
  );
  expect(verdicts).toEqual(['correct', 'unserved', 'stale', 'false negative', 'wrong']);
});

describe('a change of the files', () => {
  const removal = [
    { kind: 'removeResource', name: 'a' },
    { kind: 'removed', ...sought('a') },
  ] as const;
  const remove = '{ at: 1s, removeResource: { node: zoe, resource: a } }';
  const copy = '{ at: 1s, addResource: { node: zoe, resource: copy, content: content of a } }';

  test('a removal is stale until the index has it', () => {
    const why = 'a live supernode still has it in its index for zoe';
    expect(moment(1_150 * MS - 1, remove).rate(ZOE, ...removal)).toEqual({ verdict: 'stale', why });
    expect(moment(1_150 * MS, remove).rate(ZOE, ...removal)).toEqual(CORRECT);
  });

  test('the index may keep the id if another file has the same content', () => {
    const other = '{ at: 1s, addResource: { node: zoe, resource: other } }';
    expect(moment(2 * SECOND, `${copy}, ${other}, ${remove}`).rate(ZOE, ...removal)).toEqual(CORRECT);
  });

  test('a file is served only by a live node, at the location that the index has', () => {
    const serves = (us: number, script: string, node = ZOE) => isServing(node, idFor('a'), moment(us, script).world);
    expect([serves(SECOND, ''), serves(SECOND, '', 0), serves(SECOND, '{ at: 1s, crash: zoe }')]).toEqual([
      true,
      false,
      false,
    ]);
    expect([serves(SECOND, `${copy}, ${remove}`), serves(2 * SECOND, `${copy}, ${remove}`)]).toEqual([false, true]);
  });
});

test('an operation without an outcome has failed', () => {
  expect(moment(0).rate(ZOE, find('a'), null)).toEqual({ verdict: 'failed', why: 'there is no outcome' });
});

test('a supernode has no list of its own files', () => {
  const why = 'this is not the list of resources of supernode-1';
  expect(moment(0).rate(0, { kind: 'list' }, { kind: 'listed', files: [] })).toEqual({ verdict: 'wrong', why });
});

describe('what the judge makes of notes', () => {
  function judgedAfter(notes: readonly (readonly [address: number, SupernodeNote])[]): JudgeState {
    const { world, judged } = moment(SECOND);
    return notes.reduce(
      (now, [address, note]) => supernode.judge.observe(now, { kind: 'noted', address, note }, world),
      judged,
    );
  }

  test.each([
    ['its second miss there', [0, ZOE, 2], []],
    ['its first miss', [0, ZOE, 1], [ZOE]],
    ['a miss of another node', [0, ANA, 2], [ZOE]],
    ['a miss at another supernode', [1, ZOE, 2], [ZOE]],
  ])('a removal after %s', (_title, [address, node, inARow], early) => {
    const judged = judgedAfter([
      [address, { kind: 'missed', node, inARow }],
      [0, { kind: 'removed', node: ZOE, name: 'zoe' }],
    ]);
    expect([judged.earlyRemovals, judged.falseRemovals]).toEqual([early, 1]);
  });

  test('it keeps the last 48 datagrams', () => {
    const { datagrams } = judgedAfter(
      Array.from({ length: 50 }, (_, i) => [1, { kind: 'multicast', text: String(i) }]),
    );
    expect([datagrams.length, datagrams[0], datagrams[47].text]).toEqual([
      48,
      { atUs: SECOND, from: 1, text: '2' },
      '49',
    ]);
  });
});

describe('properties', () => {
  test('a dead node may stay for 11s, and no longer', () => {
    const script = '{ at: 1s, pause: supernode-1 }, { at: 2s, crash: ana }';
    const check = (us: number) => {
      const { world, judged } = moment(us, script);
      return PROPERTIES['crashed nodes removed in time'].check(world, judged);
    };
    expect(check(13 * SECOND)).toBeNull();
    expect(check(13 * SECOND + 1)).toEqual({
      message: 'supernode-1 still has ana, which died more than 11s ago',
      processes: [0, ANA],
    });
  });

  test('a node that dies with two registrations is dead in both indexes, until each removes it', () => {
    // It changes to the second supernode while the first one is paused.
    const script = `{ at: 1s, pause: { nodes: supernode-1, for: 8s } }, { at: 1s, register: { node: ana } },
      { at: 4s, crash: ana }`;
    const ghosts = (us: number) => moment(us, script, 'variant: hardened,').judged.ghosts;
    expect(ghosts(4 * SECOND)).toEqual([0, 1].map((supernode) => ({ node: ANA, supernode, sinceUs: 4 * SECOND })));
    expect(ghosts(11 * SECOND)).toEqual([{ node: ANA, supernode: 0, sinceUs: 4 * SECOND }]);
  });

  test.each<[string, (state: SupernodeState) => Partial<SupernodeState>]>([
    [
      'has a location of zoe, which is not registered',
      ({ index }) => ({ registrations: null, index: { ...index, byKey: null } }),
    ],
    [
      'has registered zoe, but has no resources of it in its index',
      ({ index }) => ({ index: removeHolder(index, ZOE) }),
    ],
  ])('a broken supernode %s', (text, change) => {
    expect(PROPERTIES['no location of a removed node'].check(spoiled(moment(SECOND).world, change))).toEqual({
      message: `supernode-1 ${text}`,
      processes: [0, ZOE],
    });
  });
});

describe('numbers', () => {
  test('the gauges count only live supernodes', () => {
    const script = `{ at: 1s, crash: zoe }, { at: 1s, crash: supernode-2 }, { at: 1s, addResource: { node: ana, resource: d } },
      { at: 1.5s, search: { node: supernode-1, resource: b } }`;
    const { world, judged } = moment(2 * SECOND, script);
    expect(supernode.gauges!(world, judged)).toEqual({
      'registered nodes': 2,
      'indexed locations': 3,
      'stale locations': 1,
      'searches in flight': 1,
    });
  });

  test('the summary counts malformed datagrams', () => {
    const run = moment(SECOND).simulation.summary() as RunSummary<SupernodeTypes, JudgeState>;
    expect(
      supernode.summary!({ ...run, world: spoiled(run.world, () => ({ malformed: 3 })) })['malformed datagrams'],
    ).toBe(3);
  });
});

describe('reasons', () => {
  const CRASHES = '{ at: 1s, crash: zoe }, { at: 2s, crash: eva }';
  const checks = 'Supernodes check their nodes every 5s, and remove them after 2 missed checks.';
  const why = (issuer: number, operation: SupernodeOperation, outcome: SupernodeOutcome, verdict: string) =>
    explain(
      { ...recordOf<SupernodeTypes>(issuer, operation, outcome), judgement: { verdict } },
      moment(3 * SECOND, CRASHES).world,
    );

  test('a dead location is explained by its own node, and a property by the first dead one', () => {
    const ofEva = {
      sentences: ['eva stopped 1s before, and supernode-2 had not noticed.', checks],
      processes: [EVA, 1],
    };
    expect(why(ANA, find('b'), found('eva', 'b'), 'stale')).toEqual(ofEva);
    expect(why(ANA, find('b'), found('eva', 'b'), 'wrong')).toEqual(ofEva);
    expect(explainInaccuracy(moment(3 * SECOND, CRASHES).world)).toEqual({
      sentences: ['zoe stopped 2s before, and supernode-1 had not noticed.', checks],
      processes: [ZOE, 0],
    });
  });

  test.each([
    [ANA, 0],
    [1, 1],
  ])('a crossed answer at process %i names the supernode %i', (issuer, asked) => {
    expect(why(issuer, find('a'), found('eva', 'b'), 'wrong')).toEqual({
      sentences: [
        `supernode-${asked + 1} got an answer to another search, for b.`,
        'It gave it to its oldest open search: a.',
      ],
      processes: [asked, EVA],
    });
  });

  test('a crossed answer names a file that is not in the catalogue as the client did', () => {
    expect(why(ANA, find('my map'), found('eva', 'b'), 'wrong')?.sentences[1]).toBe(
      'It gave it to its oldest open search: my map.',
    );
  });

  test('other answers have none', () => {
    expect([
      why(ANA, find('b'), found('eva', 'b'), 'correct'),
      why(ANA, find('b'), { kind: 'notFound' }, 'false negative'),
      why(ANA, find('c'), found('ana', 'c'), 'stale'),
      why(ANA, { kind: 'list' }, found('eva', 'b'), 'wrong'),
    ]).toEqual([null, null, null, null]);
  });

  test('each flaw is a trait, and breaks verdicts and properties that exist', async () => {
    const known = [...Object.keys(supernode.judge.verdicts), ...Object.keys(PROPERTIES)];
    expect(Object.keys(supernode.variants.hardened.traits)).toEqual(expect.arrayContaining(Object.keys(flaws)));
    expect(known).toEqual(expect.arrayContaining(Object.values(flaws).flatMap(({ breaks }) => breaks)));
    const lines = Object.entries(flaws).map(
      ([trait, { sentence, breaks }]) => `${trait}: ${sentence}\n  ${breaks.join(', ')}\n`,
    );
    await expect(lines.join('')).toMatchFileSnapshot('flaw-sentences.txt');
  });
});
