import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { defineMachine, defineSystem, type ProtocolTypes, settings } from '../../../lib/protocol.ts';
import { type Scenario, simulate } from '../../../lib/test.ts';
import { Simulation } from '../../../sim/index.ts';

interface Pair {
  readonly a: number;
  readonly b: number;
}

interface Types extends ProtocolTypes {
  State: Pair;
  Durable: Pair;
  Operation: { readonly kind: 'put' | 'quit'; readonly value: number };
  Outcome: { readonly kind: 'saved' | 'full' };
}

const operation = (kind: 'put' | 'quit') => ({
  description: kind,
  arguments: settings({ value: z.int() }),
  make: ({ value }: Readonly<Record<string, unknown>>) => ({ kind, value: Number(value) }),
});

const store = defineSystem<Types>({
  name: 'store',
  roles: {
    s: defineMachine<Types>({
      start: (_, saved) => saved ?? { a: 0, b: 0 },
      onOperation(_, { id, operation: { kind, value } }, ctx) {
        if (kind === 'quit') ctx.exit();
        const pair = { a: value, b: value };
        ctx.complete(id, { kind: ctx.save(pair) ? 'saved' : 'full' });
        return pair;
      },
    }),
  },
  operations: { put: operation('put'), quit: operation('quit') },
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
    expect([operations[1].outcome?.kind, nodes[0].state]).toEqual([answer, held]);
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

  test.each([
    ['does not say', '0.5.0', 0],
    ['with version 0.4.0 says', '0.4.0', 1],
  ])('%s after a crash that the process has saved', (_, version, events) => {
    const script = [{ at: '2s', disk: { nodes: 'all', ...slow } }, put('3s', 2), reboot('3.5s')];
    const { plan } = simulate(
      store,
      JSON.stringify({ system: 'store', duration: '9s', version, nodes: 1, script }),
    ).simulation;
    const kinds: string[] = [];
    new Simulation(plan, { observer: { event: ({ kind }) => kinds.push(kind) } }).run();
    expect(kinds.filter((kind) => kind === 'saved')).toHaveLength(events);
  });

  test.each([
    ['ends before', '100ms', 4_000_000],
    ['ends after', '2s', 5_500_000],
  ])('and a pause that %s the write', (_, length, endUs) => {
    const done = run(slow, put('3s', 2), { at: '3.5s', pause: { nodes: 'all', for: length } });
    expect(ends(done)).toEqual([`completed ${endUs}`]);
  });

  test('holds back an exit too', () => {
    const done = run(slow, { at: '3s', quit: { value: 2 } });
    expect([ends(done), done.nodes[0].stoppedAtUs]).toEqual([['completed 4000000'], 4_000_000]);
  });

  test('goes on from a checkpoint in the middle of a write', () => {
    const { simulation } = start(slow, put('3s', 2), put('3.2s', 3), reboot('9s')).runUntil('3.5s');
    const checkpoint = simulation.snapshot();
    simulation.run();
    const { fingerprint } = simulation;
    simulation.restore(checkpoint);
    simulation.run();
    expect([simulation.fingerprint, simulation.world.process(0).state]).toEqual([fingerprint, { a: 3, b: 3 }]);
  });
});

test('a fault of a disk must say what is wrong', () => {
  expect(() => run({})).toThrow(/expected writes \(lost, torn or refused\) or latency/);
});
