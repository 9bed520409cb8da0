import { at, does, joins, MS, testTranscripts, UDP } from '../../support/engine/scripted-runs.ts';
import { alarm, ask, doing, echo, tell } from '../../support/engine/scripted-system.ts';
import { who } from '../../support/engine/selectors.ts';

const scale = (ms: number, group: string, size: number) =>
  ({ atUs: ms * MS, action: { kind: 'scale', group, size } }) as const;
const nap = (ms: number, node: number) =>
  ({ atUs: ms * MS, action: { kind: 'operation', name: 'nap', node: who(node), arguments: {} } }) as const;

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
  'only a message can be lost by hand, and only once': {
    actions: [does(1, 0, tell(1, 1), alarm(1, 10 * MS)), at(2, 'lose', 5), at(3, 'lose', 4), at(4, 'lose', 4)],
  },
  'a packet that chance would lose is delivered, unless it was lost before': {
    network: { loss: 1 },
    actions: [does(1, 0, tell(1, 1)), at(2, 'deliver', 1), at(3, 'deliver', 2), does(4, 0, tell(1, 2), tell(1, 3))],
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
  'inputs that waited for an earlier incarnation do not hurry those of the next': {
    actions: [
      at(1, 'pause', 'p0'),
      does(2, 0),
      ...[at(3, 'resume', 'p0'), at(3, 'crash', 'p0'), at(3, 'restart', 'p0'), at(3, 'pause', 'p0')],
      nap(3, 0),
      at(3, 'resume', 'p0'),
    ],
  },
});
