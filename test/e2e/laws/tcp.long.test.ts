/** Each use of TCP meets the situations in the table of `model.md`, and so do `check` and `live` where they can. */
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { modelCheck } from '../../../lib/index.ts';
import { serve } from '../../../lib/live.ts';
import { defineSystem } from '../../../lib/protocol.ts';
import { closedPort } from '../../support/closed-port.ts';
import { eventually } from '../../support/eventually.ts';
import { listInputs, PROBE, probe } from '../../support/systems/probe.ts';
import { sockets } from './sockets.ts';

const send = (seconds: number, kind: string, more = {}) => ({ at: `${seconds}s`, [kind]: { node: 0, to: 1, ...more } });
const LARGE = { bytes: 2_000_000 };
const UNANSWERED = { waitMs: 2_000_000 };

/** At 10 s, process 0 opens a `new` connection to process 1, has `data` to send on an open one, or is `idle`. */
const TRANSPORTS = {
  RPC: { new: [send(10, 'rpc')], data: [send(9.985, 'rpc')], idle: [send(1, 'rpc', UNANSWERED)] },
  transfer: {
    new: [send(10, 'rpc', LARGE)],
    data: [send(9, 'rpc', LARGE)],
    idle: [send(1, 'rpc', { ...LARGE, ...UNANSWERED })],
  },
  ordered: {
    new: [send(10, 'ordered')],
    data: [send(1, 'ordered'), send(10.001, 'ordered')],
    idle: [send(1, 'ordered')],
  },
  socket: { new: [send(10, 'write')], data: [send(1, 'write'), send(10.001, 'write')], idle: [send(1, 'write')] },
};

const cut = (more = {}) => ({ partition: { between: [1, 0], ...more } });

/** The faults begin at 10 s, one after the other. */
const SITUATIONS = {
  'connect to a crashed process': ['new', { crash: 1 }],
  'connect into a partition': ['new', cut()],
  'connect, and the way back is cut': ['new', cut({ 'one-way': true })],
  'data in a lasting partition': ['data', cut()],
  'data in a partition of 10 s': ['data', cut({ for: '10s' })],
  'data, and the way back is cut': ['data', cut({ 'one-way': true })],
  'data in a partition with `answers`': ['data', cut({ answers: 'unreachable' })],
  'idle, and the peer exits': ['idle', { leave: 1 }],
  'idle, and the peer crashes': ['idle', { crash: 1 }],
  'idle, and its host crashes': ['idle', { crashHost: 1 }],
  'idle in a lasting partition': ['idle', cut()],
  'idle, and a crash behind a partition of 20 s': ['idle', cut({ for: '20s' }), { crash: 1 }],
};

/** The cells of the table, by situation and transport. */
function readTable() {
  const lines = readFileSync('docs/explanation/model.md', 'utf8').split('\n');
  const start = lines.findIndex((line) => line.startsWith('| situation |'));
  const [head, , ...rows] = lines.slice(start, lines.indexOf('', start)).map((line) => line.slice(2, -2).split(' | '));
  return Object.fromEntries(
    rows.map((cells) => [cells[0], Object.fromEntries(head.map((name, i) => [name, cells[i]]))]),
  );
}
const TABLE = readTable();

/** Process 0 learns of an end, and process 1 gets data. A socket's only timer is that of `connect`. */
function nameInput({ address, input: { kind, reason, message } }, transport: string): string | undefined {
  if (address === 1) return ['data', 'tcp-data'].includes(message?.kind) ? 'arrives' : undefined;
  if (transport === 'socket' && kind === 'timer') return 'timeout';
  return message?.kind === 'tcp-close' ? 'closed' : reason;
}

function simulateCell(situation: string, transport: string): string {
  const [phase, ...faults] = SITUATIONS[situation];
  const inputs = listInputs(transport === 'socket' ? sockets : probe, {
    nodes: 2,
    duration: '25m',
    network: { latency: '10ms', ...(transport === 'transfer' && { bandwidth: '8Mbit/s' }) },
    faults: faults.map((fault) => ({ at: '10s', ...fault })),
    script: TRANSPORTS[transport][phase],
  });
  const seen = inputs.flatMap((each) => {
    const [name, seconds] = [nameInput(each, transport), Math.round(each.us / 1e6 - 10)];
    return name === undefined || each.us < 10e6 ? [] : `${name}${seconds > 0 ? ` ${seconds}` : ''}`;
  });
  return [...new Set(seen)].join(', ') || '–';
}

test('the table has these situations', () => {
  expect(Object.keys(TABLE)).toEqual(Object.keys(SITUATIONS));
});

describe.each(Object.keys(TRANSPORTS))('%s', (transport) => {
  test.each(Object.keys(SITUATIONS))('%s', (situation) => {
    expect(simulateCell(situation, transport)).toBe(TABLE[situation][transport]);
  });
});

// They have no partitions and no hosts.
describe.each([
  ['RPC', 'rpc'],
  ['ordered', 'ordered'],
])('%s outside the engine', (transport, kind) => {
  const situations = ['connect to a crashed process', 'idle, and the peer exits', 'idle, and the peer crashes'];

  test.each(situations)('check finds the same end: %s', async (situation) => {
    const [phase, fault] = SITUATIONS[situation];
    const differs = (world) => world.process(0).state.end !== TABLE[situation][transport];
    const system = defineSystem({ ...PROBE, properties: { differs: { description: 'Another end.', check: differs } } });
    const script = [...TRANSPORTS[transport][phase], { at: phase === 'new' ? '9s' : '10s', ...fault }];
    expect(await modelCheck(system, { nodes: 2, script, expect: [{ differs: 'always' }] })).toMatchObject({
      result: 'failed',
    });
  });

  test.each(situations)('live: %s', async (situation) => {
    const [phase, fault] = SITUATIONS[situation];
    const addresses = [await closedPort(), await closedPort()];
    const [client, server] = await Promise.all([0, 1].map((self) => serve(probe, { addresses, self, onError() {} })));
    for (const peer of [client, server]) onTestFinished(peer.close);
    const call = () => client.call({ kind, to: 1, bytes: 1, replyBytes: 1, timeoutMs: 60_000, ...UNANSWERED });
    if (phase === 'idle') {
      await call();
      await eventually('the message has arrived', () => server.state.received > 0);
    }
    await ('leave' in fault ? server.leave() : server.close());
    if (phase === 'new') await call();
    await eventually('the client has learned of the end', () => client.state.end !== null);
    expect(client.state.end).toBe(TABLE[situation][transport]);
  });
});
