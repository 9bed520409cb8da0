/** What a screen says about wrong answers and broken properties of gossip. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { gossip } from '../../protocols/gossip/index.ts';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import { at, crash, named, operation, partition } from '../support/protocols/runs.ts';
import { type Case, whyInAll } from '../support/protocols/why.ts';

const asks = (seconds: number, name: string, args: Readonly<Record<string, unknown>> = {}, node = 'n0') =>
  at(seconds * SECOND, operation(name, node, args));
const whoHas = (seconds: number) => asks(seconds, 'whoHas', { file: 'new' });
const filesOf = (seconds: number) => asks(seconds, 'filesOf', { peer: 'n1' });
const adds = (seconds: number) => asks(seconds, 'addFile', { file: 'new' }, 'n1');
const removes = (seconds: number) => asks(seconds, 'removeFile', { file: 'new' }, 'n1');
const away = (seconds: number, forUs: number) => at(seconds * SECOND, partition(named('n1'), forUs));
const restart = at(9 * SECOND, crash('n1', SECOND));

const CASES: Readonly<Record<string, Case>> = {
  'nothing is published': { actions: [filesOf(0.1), asks(0.1, 'whoIsThere')] },
  'a file is not published yet': { actions: [adds(9), whoHas(9.1), filesOf(9.1)] },
  'a file is published as if it were there': { actions: [adds(6), removes(12), whoHas(12.1)] },
  'the news is on its way': {
    actions: [adds(6), whoHas(10.3), whoHas(11.3)],
    network: { latency: { kind: 'constant', us: 400 * MILLISECOND } },
  },
  'the network does not connect the two': {
    actions: [adds(6), away(7, 8 * SECOND), whoHas(12)],
    properties: ['all up to date'],
  },
  'the data is too old': { actions: [away(5, 12 * SECOND), filesOf(16)], durationUs: 17 * SECOND },
  'a peer is suspected': {
    actions: [away(5, 12 * SECOND), asks(14, 'whoIsThere')],
    durationUs: 15 * SECOND,
    properties: ['no false suspicion'],
  },
  'a peer has old data of a live one': {
    variant: 'described',
    actions: [away(4, 12 * SECOND)],
    settings: { t1: '2s', expiry: '5s', t4: '1s', maxAge: '4s' },
    properties: ['no zombie', 'no stale names'],
  },
  'a peer publishes too seldom': {
    variant: 'described',
    settings: { t1: '9s', expiry: '2s', t4: '1s' },
    properties: ['no zombie'],
  },
  'a peer has crashed': { actions: [at(9 * SECOND, crash('n1')), asks(10, 'whoIsThere')] },
  'a peer has left': {
    actions: [at(9 * SECOND, { kind: 'leave', who: named('n1'), guard: false }), asks(10, 'whoIsThere')],
  },
  'a peer has crashed, and nothing is forgotten': {
    actions: [at(9 * SECOND, crash('n1')), asks(10, 'whoIsThere')],
    settings: { expiry: 'never' },
  },
  'a peer has crashed, and the others keep it alive': {
    variant: 'described',
    actions: [at(5 * SECOND, crash('n1'))],
    settings: { t1: '1s', expiry: '2s', t4: '500ms', slack: '2s' },
    properties: ['no zombie'],
  },
  'a peer has restarted, and the others ignore it': {
    variant: 'described',
    actions: [restart, asks(10.1, 'addFile', { file: 'new' }, 'n1'), filesOf(16), asks(19, 'whoIsThere')],
    settings: { t1: '1s', expiry: 'never' },
    durationUs: 20 * SECOND,
    properties: ['restarts heard', 'no false suspicion'],
  },
  'expired data comes back': {
    variant: 'described',
    actions: [at(4 * SECOND, crash('n1'))],
    settings: { expiry: '4s', t4: '3s' },
    durationUs: 15 * SECOND,
    properties: ['no flicker'],
  },
};

test('the reasons have not changed', async () => {
  const common = {
    variant: 'hardened',
    nodes: 5,
    durationUs: 13 * SECOND,
    network: { latency: { kind: 'constant', us: 50 * MILLISECOND } },
    settings: {
      ...{ t1: '5s', t2: '1s', t3: '1s', t4: '5s', expiry: '30s' },
      ...{ maxAge: '10s', suspicion: '8s', slack: '1s', files: 1 },
    },
  } as const;
  await expect(whyInAll(gossip, common, CASES)).toMatchFileSnapshot('why.txt');
});
