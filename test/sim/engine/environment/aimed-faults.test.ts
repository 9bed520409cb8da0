import { describe, expect, test } from 'vitest';
import { raft } from '../../../../docs/examples/famous/raft/raft.ts';
import { simulate } from '../../../../lib/test.ts';
import { defineMachine, defineSystem } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import { runWithInvariants } from '../../../support/engine/invariants.ts';
import {
  at,
  does,
  MS,
  planFor,
  type RunSpec,
  runToEnd,
  S,
  testTranscripts,
  UDP,
} from '../../../support/engine/scripted-runs.ts';
import { ask, echo, inputsOf, tell } from '../../../support/engine/scripted-system.ts';

const save = effect<never>('save', { value: { boots: 7 } as never });
const step = does(2, 0, tell(1, 1), save, tell(1, 2), tell(1, 3));
const crash = (when: string, more = {}) => at(1, 'crash', { nodes: 'p0', when, restart: '5ms', ...more });
const slowDisk = at(1, 'disk', { nodes: 'p0', latency: '100ms' });
const fullDisk = at(1, 'disk', { nodes: 'p0', writes: 'refused' });

testTranscripts('./testdata/aimed-faults.txt', {
  'a crash while saving comes after the effects before the write': { actions: [crash('saving'), step] },
  'a crash after saving waits for a slow disk': { actions: [slowDisk, crash('saved'), step] },
  'a crash after sending cuts a broadcast short, and fires once': {
    actions: [crash('sent echo'), step, does(20, 0, tell(1, 4))],
  },
  'a crash after receiving waits for its kind of message': {
    actions: [crash('received echoed'), does(2, 1, tell(0, 1)), does(60, 0, ask(1, echo(2)))],
  },
  'a crash can wait for the second moment': { actions: [crash('sent', { nth: 2 }), step] },
  'a crash does not wait longer than `within`': { actions: [crash('sent', { within: '500us' }), step] },
  'one datagram to the receiver is delayed, and the next ones overtake it': {
    actions: [
      at(1, 'delayMessage', { to: 'p1', by: '1s' }),
      does(2, 1, tell(0, 1)),
      does(3, 0, tell(1, 2), tell(1, 3)),
    ],
  },
  'a response is delayed': {
    actions: [at(1, 'delayMessage', { message: 'echoed', by: '300ms' }), does(2, 0, ask(1, echo(1)))],
  },
  'the second datagram is lost': { actions: [at(1, 'dropMessage', { to: 'p1', nth: 2 }), step] },
  'a request that is lost is sent again': {
    actions: [at(1, 'dropMessage', { message: 'echo' }), does(2, 0, ask(1, echo(1)))],
  },
  'a drop of any packet hits the handshake': { actions: [at(1, 'dropMessage', {}), does(2, 0, ask(1, echo(1)))] },
  'one datagram of the sender arrives again': {
    actions: [at(1, 'duplicateMessage', { from: 'p0', by: '1s' }), does(2, 1, tell(0, 4)), step],
  },
});

test.each([
  ['saving', false],
  ['sent', false],
  ['saved', true],
])('after a crash when %s, the write is on the disk: %s', (when, isWritten) => {
  const stops: unknown[] = [];
  const observe = (state: unknown, seen: { kind: string; wasSaving?: true }) => {
    if (seen.kind === 'stopped') stops.push(seen.wasSaving ?? false);
    return state;
  };
  const aimed = at(1, 'crash', { nodes: 'p0', when });
  const { world } = runToEnd({ actions: [aimed, step], system: { judge: { observe } } });
  expect(world.process(0).durable?.boots === 7).toBe(isWritten);
  expect(stops, 'the judge learns of an unfinished write').toEqual([!isWritten]);
});

test.each([
  ['sends, and then saves', true, [does(4, 0, tell(1, 1), save)]],
  ['saves, and then sends', false, [does(4, 0, save, tell(1, 1))]],
  ['saves on a slow disk, and then sends', false, [slowDisk, does(4, 0, save, tell(1, 1))]],
  ['sends, and saves in its next step', false, [does(4, 0, tell(1, 1)), does(5, 0, save)]],
  ['sends after a refused write', true, [fullDisk, does(4, 0, save, tell(1, 1))]],
  ['sends in the step after a refused write', false, [fullDisk, does(2, 0, save), does(4, 0, tell(1, 1))]],
])('a process that %s has the moment `unsaved`: %s', (_, hasMoment, actions) => {
  const { world } = runToEnd({ actions: [at(3, 'crash', { nodes: 'p0', when: 'unsaved' }), ...actions] });
  expect(world.alive(0)).toBe(!hasMoment);
  if (hasMoment) expect(world.process(0).durable?.boots).not.toBe(7);
});

describe.each<[string, RunSpec['network'], number]>([
  ['a fast link', {}, 100],
  ['varying delays', { latency: { kind: 'uniform', lowUs: MS, highUs: 200 * MS } }, 100],
  ['a slow link', { bandwidth: 80_000 }, 1000],
  ['a slow link, as a transfer', { bandwidth: 80_000 }, 5000],
])('over %s', (_, link, bytes) => {
  const request = (to: number) => ask(to, echo(bytes), 3 * S);
  const hasty = (to: number) => ask(to, echo(bytes), 20 * MS);
  const ordered = (to: number) => ({ ...tell(to, bytes), name: 'ordered' });
  const hasGot = (run: ReturnType<typeof runToEnd>, address: number) =>
    inputsOf(run, address).some((line) => line.includes(` ${bytes} `));
  const runs = (network: RunSpec['network'], actions: RunSpec['actions']) =>
    [1, 2, 3, 4].map((seed) =>
      runWithInvariants(planFor({ nodes: 3, seed, network: { ...link, ...network }, actions })),
    );

  describe.each([
    ['a datagram', (to: number) => tell(to, bytes), {}],
    ['an ordered message', ordered, {}],
    ['a request over TCP', request, {}],
    ['a request over UDP', request, { requests: UDP }],
    ['a request over TCP with a short timeout', hasty, {}],
    ['a request over UDP with a short timeout', hasty, { requests: UDP }],
  ])('%s before the moment arrives, and none after it', (_, send, network) => {
    test.each<[string, RunSpec['actions']]>([
      ['sent', [crash('sent')]],
      ['sent, with a second crash after the restart', [crash('sent'), at(10, 'crash', 'p0')]],
      ['saving', [crash('saving')]],
      ['saved, on a slow disk', [at(1, 'disk', { nodes: 'p0', latency: '1ms' }), crash('saved')]],
    ])('%s', (_, faults = []) => {
      for (const run of runs(network, [...faults, does(2, 0, send(1), save, send(2))])) {
        expect([hasGot(run, 1), hasGot(run, 2)]).toEqual([true, false]);
        expect(inputsOf(run, 0), 'the next incarnation hears nothing of it').toEqual([]);
      }
    });
  });

  test('an ordered connection is reset after the message', () => {
    for (const run of runs({}, [crash('sent'), does(2, 0, ordered(1))])) {
      const { log } = run.world.process(1).state;
      expect(log).toEqual([
        expect.stringContaining('start'),
        expect.stringContaining('echo'),
        expect.stringContaining('reset'),
      ]);
    }
  });

  test('an ordered connection that the step has closed is not reset', () => {
    const close = effect<never>('disconnect', { target: 1 });
    for (const run of runs({}, [crash('saved'), does(2, 0, ordered(1), close, save)]))
      expect(inputsOf(run, 1).at(-1)).toContain('closed');
  });

  test.each([{}, { requests: UDP }])('the reply of a step arrives before a crash at its end, with %j', (network) => {
    for (const run of runs(network, [crash('received'), does(2, 1, request(0))])) {
      expect(inputsOf(run, 1)).toEqual([expect.stringContaining(`echoed ${bytes} for`)]);
      expect(run.world.process(0).incarnation).toBe(2);
    }
  });
});

test.each(['received', 'became asked'])(
  'with a slow disk, a crash when %s comes after the write and the reply',
  (when) => {
    const machine = defineMachine({
      start(_boot, _saved, ctx) {
        if (ctx.self === 1) ctx.request(0, { kind: 'put' }, null, S);
        return 'new';
      },
      onRequest(_state, { id }, ctx) {
        ctx.save('value');
        ctx.reply(id, { kind: 'done' });
        return 'asked';
      },
      onReply: () => 'answered',
      onFailure: () => 'failed',
    });
    const selectors = { asked: ({ state }: { state: unknown }) => state === 'asked' };
    const faults = [
      { at: 0, disk: { nodes: 0, latency: '5ms' } },
      { at: 0, crash: { nodes: 0, when } },
    ];
    const system = defineSystem({ name: 'store', roles: { peer: machine }, selectors });
    const { simulation } = simulate(system, { nodes: 2, duration: '2s', faults }).finish();
    expect(simulation.world.process(0)).toMatchObject({ status: 'down', durable: 'value' });
    expect(simulation.world.process(1).state).toBe('answered');
  },
);

describe('in a scenario', () => {
  const run = (...faults: object[]) => simulate(raft, { nodes: 3, duration: '2s', faults }).finish();

  test('each server crashes when it becomes the leader', () => {
    const { nodes } = run({ at: 0, crash: { nodes: 'all', when: 'became leader' } });
    // The last server has no majority.
    expect(nodes.filter(({ status }) => status === 'down').map(({ state }) => state.role)).toEqual([
      'leader',
      'leader',
    ]);
  });

  test('a run that goes back to any event ends in the same way', () => {
    const faults = [
      { at: '10ms', crash: { nodes: 'all', when: 'saving', nth: 2, restart: '5ms' } },
      { at: '10ms', delayMessage: { message: 'append', by: '500ms' } },
      { at: '10ms', duplicateMessage: { message: 'vote', by: '700ms' } },
    ];
    const { simulation } = simulate(raft, { nodes: 3, duration: '2s', faults });
    const checkpoints = [simulation.snapshot()];
    while (simulation.step()) checkpoints.push(simulation.snapshot());
    const { fingerprint } = simulation;
    expect(fingerprint).not.toBe(run().simulation.fingerprint);
    for (const checkpoint of checkpoints) {
      simulation.restore(checkpoint);
      simulation.run();
      expect(simulation.fingerprint).toBe(fingerprint);
    }
  });

  test.each([
    [{ crash: { nodes: 'all', when: 'sent votes' } }, 'did you mean "vote"?'],
    [{ crash: { nodes: 'all', when: 'became leeder' } }, 'did you mean "leader"?'],
    [{ delayMessage: { message: 'apend', by: '1s' } }, 'did you mean "append"?'],
  ])('%j is refused', (fault, hint) => {
    expect(() => run({ at: 0, ...fault })).toThrow(hint);
  });
});
