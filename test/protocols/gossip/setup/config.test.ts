// What a scenario may say, and what comes of it.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { SECOND } from '../../../../sim/index.ts';
import { problemsIn } from '../../../support/protocols/problems.ts';
import { configOf } from '../context.ts';

describe('settings', () => {
  test('may switch expiry and failure detector off', () => {
    expect(configOf({ settings: { expiry: 'never', suspicion: 'never' } })).toMatchObject({
      expiryUs: null,
      suspicionUs: null,
    });
  });

  test.each([
    [{ fanout: 0 }, 'fanout'],
    [{ t2: '0s' }, 't2'],
    [{ strategy: 'flood' }, 'strategy'],
    [{ rumor: { k: 0 } }, 'k'],
    [{ rumour: {} }, 'did you mean'],
    [{ allowedLoss: '100%' }, 'loss below 1'],
    [{ expiry: 'sometimes' }, 'never'],
  ])('%j is refused', (settings, message) => {
    expect(() => configOf({ settings })).toThrow(message);
  });
});

describe('variants', () => {
  test('have their own default strategies', () => {
    const strategies = ['described', 'hardened'].map((variant) => configOf({ variant }).strategy);
    expect(strategies).toEqual(['described', 'push-pull']);
  });

  test('a written t3 asks for the strategy that has activity 3', () => {
    expect(configOf({ variant: 'hardened', settings: { t3: '1s' } }).strategy).toBe('described');
  });

  test('with one strategy, differ in traits only, and each can be set by itself', () => {
    const settings = { strategy: 'push' };
    const described = configOf({ variant: 'described', settings });
    const hardened = configOf({ variant: 'hardened', settings });
    expect({ ...described, traits: hardened.traits }).toEqual(hardened);
    for (const trait of Object.keys(described.traits)) {
      expect(described.traits).toHaveProperty(trait, false);
      expect(hardened.traits).toHaveProperty(trait, true);
      expect(configOf({ variant: 'described', traits: { [trait]: true } }).traits).toHaveProperty(trait, true);
    }
  });
});

describe('the configuration', () => {
  const configured = (nodes: number | null, settings: object) =>
    gossip.configure(gossip.settings.parse(settings), gossip.variants.hardened.traits, {
      variant: 'hardened',
      nodes,
      participants: [],
    });

  test.each([
    [null, {}, [16, 16, 16]],
    [null, { listed: 5 }, [5, 5, 5]],
    [null, { listed: 30, publishers: 20 }, [16, 30, 20]],
    [1, { listed: 2, publishers: 9 }, [1, 2, 2]],
  ])('with %s nodes and %j has started, listed and publishing peers %j', (nodes, settings, counts) => {
    const { started, peers, publishers } = configured(nodes, settings);
    expect([started, peers, publishers]).toEqual(counts);
  });

  test('needs a peer at the start', () => {
    expect(() => configured(0, { listed: 4 })).toThrow(/^nodes: /);
  });

  test.each([
    ['push', 8],
    ['pull', 4],
    ['push-pull', 8],
    ['rumor', 2],
    ['described', 2],
  ])('%s takes %i times as long if half of all datagrams are lost', (strategy, factor) => {
    for (const topology of ['full', 'grid']) {
      const boundUs = (allowedLoss: number, slack = '0s') =>
        configured(9, { strategy, topology, allowedLoss, slack }).spreadBoundUs;
      expect(boundUs(0.5) / boundUs(0)).toBeCloseTo(factor, 5);
      expect(boundUs(0, '3s') - boundUs(0)).toBe(3 * SECOND);
    }
  });

  test('what a scenario cannot ask for', async () => {
    const scenarios = [
      'nodes: 2, config: { pushSum: { every: 1s } }, script: [{ at: 1s, step: { node: n1, do: share } }]',
      'nodes: 2, script: [{ at: 1s, step: { node: n1, do: look } }]',
      'nodes: 2, config: { listed: 2 }, script: [{ at: 1s, join: { name: eva } }]',
      'nodes: 2, config: { listed: 3 }, script: [{ at: 1s, join: { name: eva } }]',
      'nodes: 2, config: { listed: 3 }, script: [{ at: 1s, join: { name: n1 } }]',
      'participants: { ana: { address: "a:1" }, ben: { address: "a:1" } }',
      'config: { files: 1, catalogue: 1 }, participants: { ana: { files: [a, b] }, ben: {} }',
      'config: { topology: imperfect 3D grid }',
    ];
    await expect(problemsIn(gossip, scenarios)).toMatchFileSnapshot('testdata/refused.txt');
  });
});

const SCENARIOS = [
  'nodes: 2',
  'nodes: 1',
  'participants: { ana: {} }',
  'nodes: 4, config: { listed: 4 }',
  'nodes: 5, config: { listed: 4 }',
  'participants: { peer: { count: 3 } }, config: { listed: 2 }',
  'config: { files: 4, catalogue: 4 }',
  'config: { files: 5, catalogue: 4 }',
  'config: { publishers: 1 }, participants: { ana: { files: 1 }, ben: {} }',
  'config: { publishers: 1 }, participants: { ana: {}, ben: { files: 1 } }',
  'config: { files: 1, catalogue: 2 }, participants: { ana: { files: 2 }, ben: {} }',
  'config: { files: 1, catalogue: 2 }, participants: { ana: { files: 3 }, ben: {} }',
  'config: { expiry: 0s }',
  'config: { allowedLoss: 99% }',
  'config: { allowedLoss: 100% }',
  'nodes: 3, config: { topology: [[1, 2], [2, 3]] }',
  'nodes: 3, config: { topology: [[1, 2], [2, 4]] }',
  'nodes: 3, script: [{ at: 1s, publish: { node: n1, quorum: 3 } }]',
  'nodes: 3, script: [{ at: 1s, publish: { node: n1, quorum: 4 } }]',
  'nodes: 3, script: [{ at: 1s, filesOf: { node: n1, peer: n7 } }]',
  'nodes: 3, script: [{ at: 1s, step: { node: n1, do: share } }]',
  'nodes: 3, script: [{ at: 1s, scale: { peers: 2 } }]',
  'nodes: 3, script: [{ at: 1s, scale: { users: 2 } }]',
];

test('each bad setting has an error that says what is wrong', async () => {
  await expect(problemsIn(gossip, SCENARIOS)).toMatchFileSnapshot('testdata/errors.txt');
});
