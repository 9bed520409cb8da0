import { describe, expect, test } from 'vitest';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { explain, explainInaccuracy } from '../../../../protocols/supernode/judge/explain.ts';
import type { SupernodeOperation, SupernodeOutcome, SupernodeTypes } from '../../../../protocols/supernode/types.ts';
import { type Action, MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { isLong } from '../../../support/long.ts';
import { at, crash, crashHost, named, operation } from '../../../support/protocols/runs.ts';
import { recordOf } from '../../../support/protocols/scenarios.ts';
import { type Case, whyInAll } from '../../../support/protocols/why.ts';
import { nodesWith } from '../runs.ts';
import { ANA, EVA, find, found, moment, ZOE } from './fixture.ts';

describe('reasons', () => {
  const CRASHES = '{ at: 1s, crash: zoe }, { at: 2s, crash: eva }';
  const checks = 'Supernodes run a health check every 5s, and remove a node after 2 missed checks.';
  const why = (issuer: number, operation: SupernodeOperation, outcome: SupernodeOutcome, verdict: string) =>
    explain(
      { ...recordOf<SupernodeTypes>(issuer, operation, outcome), judgement: { verdict } },
      moment(3 * SECOND, CRASHES).world,
      moment(3 * SECOND, CRASHES).judged,
    );

  test('a dead location is explained by its own node, and a property by the first dead one', () => {
    const ofEva = {
      sentences: ['eva stopped 1s earlier, and supernode-2 had not detected the failure.', checks],
      processes: [EVA, 1],
    };
    expect(why(ANA, find('b'), found('eva', 'b'), 'stale')).toEqual(ofEva);
    expect(why(ANA, find('b'), found('eva', 'b'), 'wrong')).toEqual(ofEva);
    expect(explainInaccuracy(moment(3 * SECOND, CRASHES).world)).toEqual({
      sentences: ['zoe stopped 2s earlier, and supernode-1 had not detected the failure.', checks],
      processes: [ZOE, 0],
    });
  });

  test.each([
    [ANA, 0],
    [1, 1],
  ])('a crossed answer at process %i names the supernode %i', (issuer, asked) => {
    expect(why(issuer, find('a'), found('eva', 'b'), 'wrong')).toEqual({
      sentences: [
        `supernode-${asked + 1} received the response to another search, for b.`,
        'It matched that response with its oldest pending search: a.',
      ],
      processes: [asked, EVA],
    });
  });

  test('a crossed answer names a file that is not in the catalogue as the client did', () => {
    expect(why(ANA, find('my map'), found('eva', 'b'), 'wrong')?.sentences[1]).toBe(
      'It matched that response with its oldest pending search: my map.',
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
});

// What a screen says about wrong answers and broken promises of supernodes. `-u` writes the new text.

const finds = (atUs: number, resource: string, node = 'node-1') => at(atUs, operation('find', node, { resource }));

const cut = (one: string, other: string, forUs: number): Action => ({
  kind: 'partition',
  sides: [named(one), named(other)],
  oneWay: false,
  answers: false,
  forUs,
});

/** What supernode 2 sends to supernode 1 comes late. */
const slow: Action = {
  kind: 'degrade',
  from: named('supernode-2'),
  to: named('supernode-1'),
  bothWays: false,
  extraLatency: { kind: 'constant', us: 300 * MILLISECOND },
  loss: 0,
  duplicate: 0,
  forUs: 2 * SECOND,
};

const lostQuery = [at(5 * SECOND, cut('supernode-1', 'supernode-2', 4 * SECOND)), finds(5 * SECOND, 'song')];
const restart = [at(6 * SECOND, crash('supernode-2', SECOND)), finds(8 * SECOND, 'song')];
const down = [at(6 * SECOND, crashHost('supernode-1')), finds(8 * SECOND, 'song'), finds(8 * SECOND, 'text', 'node-2')];
const registered = ['every live node registered', 'indexes accurate'];

/** Nodes 1 and 3 belong to supernode 1, and node 2 to supernode 2. */
const CASES: Readonly<Record<string, Case>> = {
  'two answers crossed': {
    settings: { supernodes: 3 },
    actions: [at(4 * SECOND, slow), finds(5 * SECOND, 'song'), finds(5 * SECOND + 1, 'text')],
  },
  'a node has crashed': {
    actions: [
      at(6 * SECOND, crash('node-2')),
      at(6 * SECOND + 1, operation('alive', 'supernode-2')),
      finds(7 * SECOND, 'song'),
      at(7 * SECOND, operation('findMany', 'node-1', { resources: ['text', 'song'] })),
    ],
    properties: ['indexes accurate'],
  },
  'a file was removed just before': {
    actions: [
      at(5 * SECOND, { ...slow, from: named('node-2'), to: named('supernode-2') }),
      at(6 * SECOND - 1, operation('removeResource', 'node-2', { resource: 'song' })),
      finds(6 * SECOND, 'song'),
    ],
  },
  'a question was lost': { actions: lostQuery },
  'three questions were lost': { actions: lostQuery, traits: { retriesQueries: true } },
  'a supernode has forgotten its nodes': { actions: restart, properties: registered },
  'a supernode has forgotten its nodes, which will notice': {
    actions: restart,
    traits: { reregisters: true },
    properties: registered,
  },
  'a supernode is down': { actions: down, properties: registered },
  'a supernode is down, and its nodes will notice': {
    actions: down,
    traits: { reregisters: true, failsOver: true },
    properties: registered,
  },
  'a live node was removed': {
    actions: [at(4 * SECOND, cut('supernode-2', 'node-2', 8 * SECOND))],
    properties: ['live nodes kept'],
  },
};

test.runIf(isLong)('each bad answer and violated property is explained', async () => {
  const common = {
    participants: nodesWith({ 'node-1': [], 'node-2': ['song'], 'node-3': ['text'] }),
    durationUs: 12 * SECOND,
    network: { latency: { kind: 'constant', us: 50 * MILLISECOND } },
    settings: { phase: 'together' },
  } as const;
  await expect(whyInAll(supernode, common, CASES)).toMatchFileSnapshot('testdata/why.txt');
});
