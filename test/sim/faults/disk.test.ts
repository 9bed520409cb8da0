import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { defineMachine, defineSystem, type ProtocolTypes, settings } from '../../../lib/protocol.ts';
import { type Scenario, simulate } from '../../../lib/test.ts';
import { afterWrite } from '../../../sim/faults/disk-model.ts';
import { Simulation } from '../../../sim/index.ts';
import { effect } from '../../support/engine/effects.ts';
import { at, does, testTranscripts } from '../../support/engine/scripted-runs.ts';
import { tell } from '../../support/engine/scripted-system.ts';

interface Pair {
  readonly a: number;
  readonly b: number;
}

interface Types extends ProtocolTypes {
  State: Pair;
  Durable: Pair;
  Operation: { readonly kind: 'put'; readonly value: number };
  Outcome: { readonly kind: 'saved' | 'full' };
}

const putOperation = {
  description: 'Saves a value twice.',
  arguments: settings({ value: z.int() }),
  make: ({ value }: Readonly<Record<string, unknown>>) => ({ kind: 'put', value: Number(value) }) as const,
};

const store = defineSystem<Types>({
  name: 'store',
  roles: {
    s: defineMachine<Types>({
      start: (_, saved) => saved ?? { a: 0, b: 0 },
      onOperation(_, { id, operation: { value } }, ctx) {
        const pair = { a: value, b: value };
        ctx.complete(id, { kind: ctx.save(pair) ? 'saved' : 'full' });
        return pair;
      },
    }),
  },
  operations: { put: putOperation },
});

type Script = NonNullable<Scenario<Types>['script']>;

const put = (at: string, value: number) => ({ at, put: { value } });
const reboot = (at: string) => ({ at, crash: { nodes: 'all', restart: 'after 1ms' } });

/** The value 1 is saved before the disk fails. */
const start = (disk: object, ...script: object[]) =>
  simulate(store, {
    nodes: 1,
    duration: '20s',
    script: [put('1s', 1), { at: '2s', disk: { nodes: 'all', ...disk } }, ...script] as Script,
  });

const run = (disk: object, ...script: object[]) => start(disk, ...script).finish();
const ends = ({ operations }: ReturnType<typeof run>) =>
  operations.slice(1).map(({ endUs, status }) => `${status} ${endUs}`);

describe('after a restart', () => {
  test.each([
    ['lost', 'saved', { a: 1, b: 1 }],
    ['torn', 'saved', { a: 2, b: 1 }],
    ['refused', 'full', { a: 1, b: 1 }],
  ])('a write that is %s', (writes, answer, held) => {
    const { operations, nodes } = run({ writes }, put('3s', 2), reboot('4s'));
    expect(operations[1].outcome?.kind).toEqual(answer);
    expect(nodes[0].state).toEqual(held);
  });

  test('a disk that works again has the last write, whole', () => {
    const { nodes } = run({ writes: 'torn', for: '2s' }, put('3s', 2), put('5s', 3), reboot('6s'));
    expect(nodes[0].state).toEqual({ a: 3, b: 3 });
  });

  test('the disk is still faulty', () => {
    expect(run({ writes: 'refused' }, reboot('3s'), put('4s', 2)).operations[1].outcome).toEqual({ kind: 'full' });
  });
});

describe('a slow disk', () => {
  const slow = { latency: '1s' };

  test('holds back the answer, and the next input', () => {
    const done = run(slow, put('3s', 2), put('3.5s', 3), put('8s', 4), reboot('10s'));
    expect(ends(done)).toEqual(['completed 4000000', 'completed 5000000', 'completed 9000000']);
    expect(done.nodes[0].state).toEqual({ a: 4, b: 4 });
  });

  test('has written nothing if the process crashes first, and a new write takes its own time', () => {
    const done = start(slow, put('3s', 2), reboot('3.5s'), put('3.8s', 3));
    expect(done.runUntil('3.7s').nodes[0].state).toEqual({ a: 1, b: 1 });
    expect(ends(done.finish())).toEqual(['aborted 3500000', 'completed 4800000']);
  });

  test('does not say after a crash that the process has saved', () => {
    const script = [{ at: '2s', disk: { nodes: 'all', ...slow } }, put('3s', 2), reboot('3.5s')];
    const { plan } = simulate(store, JSON.stringify({ system: 'store', duration: '9s', nodes: 1, script })).simulation;
    const kinds: string[] = [];
    new Simulation(plan, { observer: { event: ({ kind }) => kinds.push(kind) } }).run();
    expect(kinds).not.toContain('saved');
  });
});

test('a fault of a disk must say what is wrong', () => {
  expect(() => run({})).toThrow(/expected writes \(lost, torn or refused\) or latency/);
});

test.each([
  [
    { a: 1, b: 1, c: 1, d: 1 },
    { a: 1, b: 2, c: 2, d: 2 },
    { a: 1, b: 2, c: 2, d: 1 },
  ],
  [
    { a: 1, b: 1 },
    { a: 2, b: 2 },
    { a: 2, b: 1 },
  ],
  [{ a: 1, gone: 1 }, { a: 2 }, { a: 2 }],
  [
    { a: [1], b: 1 },
    { a: [1], b: 2 },
    { a: [1], b: 2 },
  ],
  [
    [1, 1, 1, 1],
    [2, 2, 2, 2],
    [2, 2, 1, 1],
  ],
  [null, { a: 2, b: 2 }, { a: 2, b: 2 }],
  ['old', { a: 2, b: 2 }, { a: 2, b: 2 }],
  [{ a: 1 }, 'new', 'new'],
  [{ a: 1 }, null, null],
])('a disk that holds %j and tears %j then holds %j', (held, written, result) => {
  expect(afterWrite({ writes: 'torn', latencyUs: null }, Object.freeze(held), written)).toStrictEqual(result);
});

const save = effect<never>('save', { value: { boots: 7 } as never });

const slowDisk = (ms: number) => at(ms, 'disk', { nodes: 'p0', latency: '100ms' });

testTranscripts('./testdata/disk.txt', {
  'effects before a slow write happen at once, and later ones wait': {
    actions: [slowDisk(1), does(2, 0, tell(1, 1), save, tell(1, 2), save, tell(1, 3)), does(3, 0, tell(1, 4))],
  },
  'an exit before a slow write waits for it': { actions: [slowDisk(1), does(2, 0, effect('exit'), save)] },
  'a slow write that ends in a pause goes on after it': {
    actions: [slowDisk(1), does(2, 0, save, tell(1, 1)), at(3, 'pause', { nodes: 'p0', for: '200ms' })],
  },
  'a pause that ends during a slow write releases nothing': {
    actions: [slowDisk(1), does(2, 0, save, tell(1, 1)), at(3, 'pause', { nodes: 'p0', for: '10ms' })],
  },
  'the write of an earlier incarnation does not end that of the next': {
    actions: [slowDisk(1), does(2, 0, save), at(3, 'crash', { nodes: 'p0', restart: '10ms' }), does(20, 0, tell(1, 1))],
  },
});
