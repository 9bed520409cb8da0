/** What a process sends in `start` reaches those that start at the same instant, whatever their order. */
import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, SECOND } from '../../../../lib/protocol.ts';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';

const BLOCK = { kind: 'block' };

const SENDERS = {
  datagram: (ctx) => ctx.send(1 - ctx.self, BLOCK),
  request: (ctx) => ctx.request(1 - ctx.self, BLOCK, null, 5 * SECOND),
  multicast(ctx) {
    ctx.joinGroup('all');
    ctx.multicast('all', BLOCK);
  },
};

/** @returns how many blocks each of two peers has got from the other since its last start. */
function countBlocks(send, bytes: number, { transport = 'udp', faults = [] as object[] } = {}) {
  const count = (blocks: number, { from }, ctx) => blocks + Number(from !== ctx.self);
  const start = (_boot, _saved, ctx) => {
    send(ctx);
    return 0;
  };
  const peer = defineMachine({ start, onDatagram: count, onRequest: count });
  const system = defineSystem({ name: 'pair', roles: { peer }, messages: { block: { purpose: 'blocks', bytes } } });
  const network = { latency: '50ms', bandwidth: '8Mbit/s', requests: { transport } };
  const scenario = JSON.stringify({ system: 'pair', nodes: 2, duration: '20s', network, faults });
  const simulation = new Simulation(loadText(scenario, { systems: new Map([['pair', system]]) }).plan);
  simulation.run();
  return [0, 1].map((address) => simulation.world.process(address).state);
}

describe.each([
  ['at time 0', []],
  ['after a crash', [{ at: '10s', crash: { nodes: 'all', restart: 'after 1s' } }]],
  ['after a reboot', [{ at: '10s', crashHost: { nodes: 'all', restart: 'after 1s' } }]],
  [
    'by a restart',
    [
      { at: '10s', crash: 'all' },
      { at: '11s', restart: 'all' },
    ],
  ],
])('two peers that start %s', (_, faults) => {
  test.each([
    ['datagram', 'udp'],
    ['multicast', 'udp'],
    ['request', 'udp'],
    ['request', 'tcp'],
  ])("get each other's %s over %s, of any size", (how, transport) => {
    for (const bytes of [1_000, 2_000, 1_000_000])
      expect(countBlocks(SENDERS[how], bytes, { transport, faults })).toEqual([1, 1]);
  });
});

test.each([
  ['before its first packet arrives gets', '11040ms', 1],
  ['while it arrives misses', '11500ms', 0],
])('a peer that starts %s a large datagram', (_, at, blocks) => {
  const faults = [
    { at: '10s', crash: 'all' },
    { at: '11s', restart: 0 },
    { at, restart: 1 },
  ];
  expect(countBlocks(SENDERS.datagram, 1_000_000, { faults })).toEqual([1, blocks]);
});
