/** Messages and files at the limits of the network. `testdata/network.txt` has the transcripts; `-u` rewrites it. */
import { effect } from '../../../support/engine/effects.ts';
import { at, constant, does, joins, MS, testTranscripts, UDP } from '../../../support/engine/scripted-runs.ts';
import { alarm, ask, echo, enter, tell, tellGroup } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

const TCP = { transport: 'tcp', rtoUs: 100 * MS, retries: 2 } as const;
/** A byte takes a microsecond. */
const FAST = 8_000_000;
const silence = (n: number) => ({ kind: 'silence', n }) as const;
const lines = { access: [{ who: who('all'), up: FAST, down: FAST }] };
const point = (address: number, x: number, y: number) => ({ who: who(address), point: [x * MS, y * MS] as const });

testTranscripts('./testdata/network.txt', {
  'addresses just outside the run have no process': {
    actions: [does(0, 0, tell(-1, 1), tell(2, 2), ask(-1, echo(3)), ask(2, echo(4)))],
  },
  'a time-out lasts at least a microsecond': {
    network: { requests: UDP },
    actions: [does(0, 1, ask(0, echo(1), 0.4), tell(0, 2))],
  },
  'a time-out is short if it is less than the round trip over UDP': {
    network: { requests: UDP },
    actions: [does(0, 0, ask(1, silence(1), 100 * MS), ask(1, echo(2), 99 * MS), ask(1, echo(3), 98 * MS))],
  },
  'a time-out is short if it is less than two round trips over TCP, but never on one host': {
    actions: [does(0, 1, ask(0, silence(1), 200 * MS), ask(0, echo(2), 40 * MS), ask(1, echo(3), 50))],
  },
  'a round trip has the delays of both directions, with rules and distances': {
    network: {
      requests: UDP,
      distances: { kind: 'matrix', size: 2, delaysUs: new Uint32Array([0, 1_000, 2_000, 0]) },
      links: [
        { from: who(0), to: who(1), bothWays: false, latency: constant(10) },
        { from: who(0), to: who(1), bothWays: true, loss: 0 },
      ],
    },
    actions: [does(0, 0, ask(1, echo(1), MS))],
  },
  'in rounds no time-out is short, and nothing on the path takes time': {
    settings: { perHost: 2 },
    nodes: 3,
    network: {
      ...lines,
      requests: UDP,
      roundUs: 100 * MS,
      bandwidth: 8,
      distances: { kind: 'plane', sideUs: 100 * MS, at: [] },
    },
    actions: [does(30, 0, ask(2, silence(1), MS), tell(1, 2), alarm(1, 70 * MS), alarm(2, 70 * MS + 1))],
  },
  'a connection is tried again after a time that doubles, as often as allowed': {
    network: { loss: 1, requests: TCP },
    actions: [does(0, 0, ask(1, echo(1)))],
  },
  'a request that is lost each time is dropped after its last try': {
    network: { requests: TCP },
    actions: [does(0, 0, ask(1, echo(1))), at(60, 'degrade', { loss: 1 })],
  },
  'a reply that is cut off is sent again until its request has ended': {
    network: { requests: TCP },
    actions: [
      does(0, 0, ask(1, echo(1), 300 * MS)),
      at(120, 'partition', { between: ['p0', 'p1'], answers: 'unreachable' }),
    ],
  },
  'a reply is not sent again by a process that has crashed, but its host repeats a reset': {
    network: { requests: TCP },
    actions: [
      does(0, 0, ask(1, echo(1)), ask(1, silence(2))),
      at(120, 'isolate', { nodes: 'p1', for: '60ms' }),
      at(160, 'crash', 'p1'),
    ],
  },
  'a host that is down does not repeat a refusal': {
    network: { requests: TCP },
    actions: [
      at(0, 'crash', 'p1'),
      does(0, 0, ask(1, echo(1))),
      at(10, 'isolate', { nodes: 'p1', for: '60ms' }),
      at(60, 'crashHost', 'p1'),
    ],
  },
  'a host that is down sends no reset': {
    actions: [does(0, 0, ask(1, echo(1))), at(120, 'crashHost', 'p1')],
  },
  'a request reaches its receiver although it has timed out': {
    actions: [does(0, 0, ask(1, echo(1), 120 * MS), ask(1, echo(2), 70 * MS))],
  },
  'over UDP a dead process resets nothing': {
    network: { requests: UDP },
    actions: [does(0, 0, ask(1, silence(1))), does(20, 0, ask(1, silence(2))), at(60, 'crash', 'p1')],
  },
  'over UDP a request that is cut off is not sent again': {
    network: { requests: { ...UDP, retries: 3 } },
    actions: [at(0, 'isolate', 'p1'), does(0, 0, ask(1, echo(1)))],
  },
  'only the receiver of a request can answer it': {
    nodes: 3,
    network: { requests: UDP },
    actions: [
      does(0, 0, ask(1, silence(1))),
      does(10, 1, effect('reply', { target: 0x100_0000, value: echo(2) })),
      does(60, 2, effect('reply', { target: 0x100_0000, value: echo(3) })),
      does(70, 1, effect('reply', { target: 0x100_0000, value: echo(4) })),
    ],
  },
  'leaving a group removes only that member, and an unknown group has none': {
    nodes: 3,
    actions: [
      does(0, 2, enter('a'), enter('b')),
      does(1, 0, enter('a'), effect('leaveGroup', { name: 'b' }), effect('leaveGroup', { name: 'c' })),
      does(2, 1, effect('leaveGroup', { name: 'a' }), tellGroup('a', 1), tellGroup('b', 2), tellGroup('c', 3)),
    ],
  },
  'a copy of a datagram waits behind it, and takes no bandwidth': {
    network: {
      duplicate: 1,
      bandwidth: FAST,
      distances: { kind: 'plane', sideUs: 1, at: [point(0, 0, 0), point(1, 3, 4)] },
    },
    actions: [does(0, 0, tell(1, 1_000), tell(1, 500))],
  },
  'a datagram that is lost uses the link, and its copy may arrive': {
    network: { duplicate: 1, loss: 1, bandwidth: FAST },
    actions: [does(0, 0, tell(1, 1_000))],
  },
  'a rule that says one thing leaves the others as they are': {
    network: {
      duplicate: 1,
      bandwidth: FAST,
      links: [
        { from: who(0), to: who(1), bothWays: false, latency: constant(10) },
        { from: who(1), to: who(0), bothWays: false, duplicate: 0, bandwidth: FAST / 2 },
      ],
    },
    actions: [does(0, 0, tell(1, 1_000)), does(0, 1, tell(0, 1_000))],
  },
  'in a plane the delay is the distance, and the last place wins': {
    nodes: 3,
    network: {
      latency: constant(0),
      distances: { kind: 'plane', sideUs: 1, at: [point(0, 9, 9), point(0, 1, 2), point(1, 4, 6), point(2, 6, 14)] },
    },
    actions: [does(0, 0, tell(1, 1), tell(2, 2))],
  },
  'a matrix has a row for each host, in the order of their first processes': {
    settings: { perHost: 2 },
    nodes: 4,
    network: {
      latency: constant(0),
      distances: { kind: 'matrix', size: 3, delaysUs: new Uint32Array([1, 2, 3, 4, 5, 6, 7, 8, 9]) },
    },
    actions: [
      joins(0, { host: 'host-0' }),
      joins(0, {}, 2),
      does(1, 1, tell(3, 12), tell(5, 13), tell(6, 11)),
      does(2, 5, tell(4, 31), tell(2, 32)),
    ],
  },
  'a NAT closes exactly at its time-out, and only packets from inside open it': {
    network: { nat: { who: who(1), share: 1, timeoutUs: 100 * MS } },
    actions: [does(0, 0, tell(1, 1)), does(60, 1, tell(0, 2)), does(109.999, 0, tell(1, 3)), does(110, 0, tell(1, 4))],
  },
  'a request that a NAT stops over UDP': {
    network: { requests: UDP, nat: { who: who(1), share: 1, timeoutUs: 100 * MS } },
    actions: [does(0, 0, ask(1, echo(1)))],
  },
  'a NAT opens when the packet has left the access line': {
    network: { access: [{ who: who(1), up: FAST, down: null }], nat: { who: who(1), share: 1, timeoutUs: 60 * MS } },
    actions: [does(0, 1, tell(0, 1_000)), does(10.5, 0, tell(1, 2))],
  },
  'packets wait for both access lines, and the last line of each direction wins': {
    nodes: 3,
    network: {
      access: [
        { who: who('all'), up: FAST, down: FAST },
        { who: who(0), up: FAST / 2, down: null },
        { who: who(2), up: null, down: FAST / 4 },
        { who: who(0), up: null, down: FAST },
      ],
    },
    actions: [does(0, 0, tell(2, 1_000), tell(0, 1_000)), does(0, 1, tell(2, 1_000))],
  },
  'a host learns at once that another is unreachable, although its line is busy': {
    nodes: 3,
    network: { access: [{ who: who(0), up: null, down: FAST / 100 }] },
    actions: [
      does(0, 1, tell(0, 1_000)),
      at(1, 'isolate', { nodes: 'p2', answers: 'unreachable' }),
      does(60, 0, ask(2, echo(1)), ask(7, echo(2)), tell(0, 3)),
    ],
  },
  'a connection waits for the access line, but has no size': {
    network: { access: [{ who: who(1), up: null, down: FAST }] },
    actions: [does(0, 0, tell(1, 1_000), ask(1, echo(500)))],
  },
  '1,500 bytes wait in the queue, and 1,501 are a file that others pass': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 1_500), tell(1, 1)), does(100, 0, tell(1, 1_501), tell(1, 1))],
  },
  'files wait in the queue if the scenario says so': {
    network: { bandwidth: FAST, transfers: 'queued' },
    actions: [does(0, 0, tell(1, 10_000), tell(1, 1))],
  },
  'a file is not copied, and takes no time without a limit on its way': {
    network: { duplicate: 1, access: [{ who: who(1), up: FAST, down: null }] },
    actions: [does(0, 0, tell(1, 10_000))],
  },
  'a second file halves the speed of the first': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 10_000)), does(4, 0, tell(1, 20_000))],
  },
  'files in other directions and on other links keep their speed': {
    nodes: 3,
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 10_000), tell(2, 20_000)), does(4, 1, tell(0, 30_000), tell(2, 40_000))],
  },
  'a host sends and receives files at the same time': {
    network: lines,
    actions: [does(0, 0, tell(1, 10_000)), does(0, 1, tell(0, 20_000))],
  },
  'a file meets the access lines and the link': {
    network: { access: [{ who: who(0), up: FAST / 2, down: null }], bandwidth: FAST },
    actions: [does(0, 0, tell(1, 10_000)), does(0, 1, tell(0, 10_000))],
  },
  'a file that is lost by hand leaves its share to the other': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 10_000), tell(1, 20_000)), at(4, 'lose', 2)],
  },
  'the file of a process that leaves arrives, but not one for it': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 10_000)), does(0, 1, tell(0, 20_000)), at(4, 'leave', 'p0')],
  },
  'a crash stops only the files of its process that have not left': {
    nodes: 3,
    network: lines,
    actions: [does(0, 0, tell(2, 2_000), tell(2, 20_000)), does(0, 1, tell(2, 10_000)), at(7, 'crash', 'p0')],
  },
  'a partition stops the files that end during it': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, tell(1, 2_000), tell(1, 20_000)), at(1, 'isolate', { nodes: 'p1', for: '10ms' })],
  },
  'without latency a file arrives when it has left': {
    network: { bandwidth: FAST, latency: constant(0) },
    actions: [does(0, 0, tell(1, 2_000)), at(1, 'isolate', 'p1')],
  },
  'a requester is reset if the sender of its file crashes': {
    network: { bandwidth: FAST },
    actions: [does(0, 0, ask(1, echo(10_000))), at(165, 'crash', 'p1')],
  },
});
