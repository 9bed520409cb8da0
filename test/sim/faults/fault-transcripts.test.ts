/** Faults and scripted actions at their limits. `testdata/faults.txt` has the transcripts; `-u` rewrites it. */
import type { OperationDraw, ProcessView, ProtocolTypes } from '../../../sim/index.ts';
import { effect } from '../../support/engine/effects.ts';
import { at, does, fault, joins, MS, testTranscripts, UDP } from '../../support/engine/scripted-runs.ts';
import { alarm, ask, doing, echo, scripted, tell } from '../../support/engine/scripted-system.ts';
import { who } from '../../support/engine/selectors.ts';

const scale = (ms: number, group: string, size: number) =>
  ({ atUs: ms * MS, action: { kind: 'scale', group, size } }) as const;
const nap = (ms: number, node: number) =>
  ({ atUs: ms * MS, action: { kind: 'operation', name: 'nap', node: who(node), arguments: {} } }) as const;
const withDo = (changes: object) => ({
  operations: { ...scripted.operations, do: { ...scripted.operations.do, ...changes } },
});
const again = { join: () => ({ role: 'peer', name: null, host: null, boot: 'again', again: 1 }) };
const save = effect<never>('save', { value: { boots: 7 } as never });
const slowDisk = (ms: number) => at(ms, 'disk', { nodes: 'p0', latency: '100ms' });

testTranscripts('./testdata/faults.txt', {
  'faults that find nothing to change say why, and disturb nothing': {
    actions: [
      at(1, 'crash', { nodes: 'p0', guard: true }),
      at(2, 'leave', { nodes: 'p0', guard: true }),
      at(3, 'restart', 'p0'),
      at(4, 'restartHost', 'p0'),
      at(5, 'resume', 'p0'),
      at(6, 'heal', 'all'),
      at(7, 'lose', 0),
      at(8, 'crash', '2'),
      at(9, 'isolate', '2'),
      at(10, 'skip', 0),
      joins(11, { name: 'none left' }, 2),
      scale(12, 'peer', 2),
    ],
  },
  'a process that is down cannot crash, leave, pause or be asked': {
    actions: [
      at(1, 'crash', 'p1'),
      at(2, 'crash', { nodes: 'p1', restart: 'after 1s' }),
      at(3, 'leave', 'p1'),
      at(4, 'pause', { nodes: 'p1', for: '1s' }),
      does(5, 1),
      nap(6, 1),
      does(7, 9),
    ],
  },
  'a fault that changes one of two processes has no excuse': {
    actions: [at(1, 'crash', 'p1'), at(2, 'crash', 'all'), at(3, 'restart', 'all')],
  },
  'the guard allows what the system allows, and protects nothing unasked': {
    nodes: 4,
    actions: [
      at(1, 'crash', { nodes: 'p1', guard: true }),
      at(2, 'leave', { nodes: 'p2', guard: true }),
      at(3, 'leave', 'p0'),
      at(4, 'restart', 'p2'),
    ],
  },
  'without a guard of the system, each process may fail': {
    system: { membership: { mayFail: undefined } },
    actions: [at(1, 'crash', { nodes: 'p0', guard: true })],
  },
  'a host that is down holds back its processes, and counts once': {
    settings: { perHost: 2 },
    actions: [
      at(1, 'leave', 'p1'),
      at(2, 'crashHost', 'all'),
      at(3, 'crashHost', 'p1'),
      at(4, 'restart', 'p0'),
      at(5, 'restart', 'p1'),
      at(6, 'restartHost', 'all'),
    ],
  },
  'a host that was restarted by hand is not restarted again': {
    actions: [at(1, 'crashHost', { nodes: 'p1', restart: '10ms' }), at(2, 'restartHost', 'p1')],
  },
  'a restart that was planned for an earlier incarnation does nothing': {
    actions: [at(1, 'crash', { nodes: 'p1', restart: '10ms' }), at(2, 'restart', 'p1'), at(3, 'crash', 'p1')],
  },
  'a restart that finds the host down disturbs nothing': {
    actions: [at(1, 'crash', { nodes: 'p1', restart: '10ms' }), at(2, 'crashHost', 'p1')],
  },
  'the first service manager restarts a process, but not after the crash of its host': {
    supervise: [
      { who: who(1), afterUs: 5 * MS },
      { who: who('all'), afterUs: 20 * MS },
    ],
    actions: [at(1, 'crash', 'all'), at(100, 'crashHost', 'p0')],
  },
  'the end of a pause disturbs only if the process was still paused': {
    actions: [at(1, 'pause', { nodes: 'p0', for: '10ms' }), at(2, 'resume', 'p0')],
  },
  'a pause without an end is not ended by an earlier one': {
    actions: [at(1, 'pause', { nodes: 'p0', for: '10ms' }), at(2, 'resume', 'p0'), at(3, 'pause', 'p0')],
  },
  'faults of two kinds at one process end separately': {
    actions: [
      at(1, 'pause', { nodes: 'p0', for: '10ms' }),
      at(2, 'disk', { nodes: 'p0', writes: 'lost', for: '20ms' }),
      at(3, 'pause', { nodes: 'p1', for: '5ms' }),
    ],
  },
  'the end of a skew disturbs': { actions: [at(1, 'skew', { nodes: 'p0', by: '1s', for: '10ms' })] },
  'a clock that runs half as fast again makes timers and time-outs shorter': {
    network: { requests: UDP },
    actions: [
      at(1, 'skew', { nodes: 'p0', drift: 500_000 }),
      does(10, 0, alarm(1, 30 * MS), ask(1, { kind: 'silence', n: 1 }, 300 * MS)),
    ],
  },
  'the end of a partition that was healed disturbs nothing': {
    actions: [
      at(1, 'partition', { between: ['p0', 'p1'], for: '10ms' }),
      at(2, 'degrade', { loss: 1, for: '20ms' }),
      at(3, 'heal', 'all'),
    ],
  },
  'the end of a degradation leaves a partition and another degradation': {
    nodes: 3,
    actions: [
      at(1, 'degrade', { loss: 1, for: '10ms' }),
      at(2, 'partition', ['p0', 'p1']),
      at(3, 'degrade', { from: 'p0', to: 'p2', latency: '7ms' }),
      does(20, 0, tell(1, 1), tell(2, 2)),
      does(21, 2, tell(0, 3)),
    ],
  },
  'a partition names its first side without a process; newcomers can fill `rest`': {
    actions: [at(1, 'partition', ['7', 'p0']), at(2, 'partition', ['p0', '8']), at(3, 'partition', ['0-1', 'rest'])],
  },
  'a newcomer is outside an isolation': {
    actions: [at(1, 'isolate', 'p0'), joins(2), does(3, 2, tell(0, 1), tell(1, 2)), does(4, 0, tell(2, 3))],
  },
  'an isolation that no message meets': { actions: [at(1, 'isolate', { nodes: 'p0', for: '1ms' })] },
  'only a message can be lost by hand, and only once': {
    actions: [does(1, 0, tell(1, 1), alarm(1, 10 * MS)), at(2, 'lose', 5), at(3, 'lose', 4), at(4, 'lose', 4)],
  },
  'a packet that chance would lose is delivered, unless it was lost before': {
    network: { loss: 1 },
    actions: [does(1, 0, tell(1, 1)), at(2, 'deliver', 1), at(3, 'deliver', 2), does(4, 0, tell(1, 2), tell(1, 3))],
  },
  'a fault that is skipped does not strike, and the next one does': {
    actions: [at(1, 'skip', 1), at(2, 'crash', 'p0'), at(3, 'crash', 'p1')],
  },
  'an event that is not scheduled yet is not over': {
    actions: [at(1, 'skip', 1)],
  },
  'a join that is skipped keeps its address': { actions: [at(1, 'skip', 1), joins(2), joins(3)] },
  'a join brings back a process that still runs, unless it is skipped or the host is down': {
    system: { membership: again },
    actions: [at(1, 'skip', 1), joins(2), joins(3), at(4, 'crashHost', 'p1'), joins(5)],
  },
  'a newcomer gets the next free name': { actions: [joins(1, { name: 'extra-3' }), joins(2, {}, 2)] },
  'scaling counts those that join and those that leave': {
    actions: [scale(1, 'extra', 3), scale(2, 'extra', 1)],
  },
  'scaling does not count a process that is down': {
    system: {
      membership: { scale: () => ({ join: [{ role: 'extra', name: null, host: null, boot: null }], leave: [0, 1] }) },
    },
    actions: [at(1, 'crash', 'p0'), scale(2, 'extra', 1)],
  },
  'a system without groups has nothing to scale': {
    system: { membership: { scale: undefined } },
    actions: [scale(1, 'extra', 1)],
  },
  'a process that cannot answer leaves its client unserved, and the next one is asked': {
    system: withDo({ issuable: ({ address }: ProcessView) => address !== 0 }),
    actions: [does(1, 0), { ...does(2, 0), label: 'do at all', action: { ...does(2, 0).action, node: who('all') } }],
  },
  'an operation can draw an item, and may have nothing to ask for': {
    system: withDo({
      make: (_: unknown, { issuer, index }: OperationDraw<ProtocolTypes, unknown>) =>
        issuer === 0 ? null : { kind: `item ${index(1_000)}`, effects: [], outcome: 'done' },
    }),
    actions: [does(1, 0), does(2, 1)],
  },
  'a crash aborts the operations of its process, and drops what waited for it': {
    network: { requests: UDP },
    actions: [
      { ...doing(0, 1, [alarm(1, 10 * MS)]), label: 'do at 1' },
      at(1, 'pause', 'p1'),
      does(2, 0, tell(1, 1), ask(1, echo(2), 200 * MS)),
      at(100, 'crash', 'p1'),
    ],
  },
  'a timer that waits in a pause is cancelled only by its own kind and id': {
    actions: [
      does(0, 0, alarm(1, 10 * MS), alarm(2, 11 * MS), alarm(1, 12 * MS, 'bell')),
      at(1, 'pause', { nodes: 'p0', for: '20ms' }),
      does(2, 0, effect('cancelTimer', { name: 'alarm', target: 1 })),
    ],
  },
  'inputs that waited for an earlier incarnation do not hurry those of the next': {
    actions: [
      at(1, 'pause', 'p0'),
      does(2, 0),
      ...[at(3, 'resume', 'p0'), at(3, 'crash', 'p0'), at(3, 'restart', 'p0'), at(3, 'pause', 'p0')],
      nap(3, 0),
      at(3, 'resume', 'p0'),
    ],
  },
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
  'a fault by rate has its own tally, after those of the actions': {
    actions: [does(4_000, 0, tell(1, 1))],
    faultRates: [
      { perSecond: 0, action: fault('crash', 'p0') },
      { perSecond: 2, fromUs: 1_000 * MS, untilUs: 3_500 * MS, action: fault('isolate', 'p0') },
    ],
  },
  'a fault by rate tells why its last strike changed nothing': {
    actions: [joins(3_000)],
    faultRates: [{ perSecond: 2, fromUs: 1_000 * MS, untilUs: 3_500 * MS, action: fault('isolate', 'extra-2') }],
  },
  'a fault by rate lasts only if its last strike does': {
    nodes: 1,
    actions: [at(3_000, 'crash', 'p0')],
    faultRates: [{ perSecond: 2, fromUs: 1_000 * MS, untilUs: 3_500 * MS, action: fault('isolate', 'any 1') }],
  },
  'changes by hand happen in the order of their events, and not before their times': {
    actions: [
      { ...at(0, 'resume', 'p0'), afterEvent: 4 },
      { ...at(15, 'pause', 'p0'), afterEvent: 3 },
      { ...at(0, 'crash', 'p0'), afterEvent: 99 },
      does(10, 1, alarm(1, 10 * MS)),
    ],
  },
});
