/**
 * No process knows what no packet has told it. Two runs differ only in what happens to the processes
 * 2 and 3, and the processes 0 and 1 must get the same inputs. Latencies are constant and nothing is
 * lost, since all packets draw from one random stream.
 */
import { describe, expect } from 'vitest';
import { chord } from '../../../lib/systems.ts';
import { runs } from '../../support/long.ts';
import { fc, test } from '../../support/property.ts';
import { listInputs, probe } from '../../support/systems/probe.ts';
import { sockets } from './sockets.ts';

const [HERE, THERE] = [
  [0, 1],
  [2, 3],
];
const CUT_MS = 10_000;
const FAR_MS = 1_000;

const size = fc.constantFrom(100, 1_400, 40_000, 600_000);
const anyNetwork = fc.constantFrom(
  {},
  { bandwidth: '1Mbit/s' },
  { bandwidth: '1Mbit/s', transfers: 'queued' },
  { access: [{ up: '1Mbit/s' }] },
  { access: [{ up: '1Mbit/s' }], requests: { transport: 'udp' } },
  { nat: { nodes: 0 } },
);
const anyCut = fc.constantFrom({}, { answers: 'unreachable' }, { 'one-way': true });
const anyChange = fc.constantFrom(
  { crash: 2 },
  { crashHost: 2 },
  { crash: { nodes: 2, restart: 'after 1ms' } },
  { crashHost: { nodes: 2, restart: 'after 3s' } },
  { pause: { nodes: 2, for: '60s' } },
  { leave: 2 },
  { degrade: { between: THERE, bandwidth: '1Mbit/s' } },
);

const anyScript = (kinds: string[], args: object) =>
  fc.array(
    fc
      .tuple(
        fc.integer({ min: CUT_MS - 5_000, max: CUT_MS + 5_000 }),
        fc.constantFrom(...kinds),
        fc.nat(3),
        fc.record(args),
      )
      .map(([ms, kind, node, fields]) => ({ at: `${ms}ms`, [kind]: { node, ...fields } })),
    { minLength: 6, maxLength: 20 },
  );
const sending = { to: fc.nat(3), bytes: size, replyBytes: size, timeoutMs: fc.constantFrom(500, 30_000) };
const file = fc.constantFrom('a', 'b', 'c');

/** The engine numbers requests, operations and connections across the whole run, which tells a process nothing. */
const NUMBERS = new Set(['id', 'connection', 'request', 'operation', 'upload']);
const withoutNumbers = (key: string, value: unknown) => (NUMBERS.has(key) && typeof value === 'number' ? 0 : value);

function expectSameInputs(system, scenario, change: object, untilMs = Infinity) {
  const [one, other] = [scenario, { ...scenario, faults: [...scenario.faults, change] }].map((each) =>
    listInputs(system, each)
      .filter(({ address, us }) => HERE.includes(address) && us < untilMs * 1000)
      .toSorted((a, b) => a.address - b.address),
  );
  const describeAll = (inputs) =>
    inputs.map(({ address, input }) => `${address} ${JSON.stringify(input, withoutNumbers)}`);
  expect(describeAll(other)).toEqual(describeAll(one));
  // The end of a transfer is rounded at each change of its rate.
  expect(one.filter(({ us }, index) => Math.abs(us - other[index].us) > 2)).toEqual([]);
}

describe.each([
  ['datagrams and RPCs', probe, anyScript(['datagram', 'rpc', 'rpc'], sending), '2m', 300],
  ['ordered connections', probe, anyScript(['ordered', 'ordered', 'disconnect'], sending), '2m', 300],
  ['hosted sockets', sockets, anyScript(['write', 'write', 'answer', 'end'], sending), '20m', 9],
  ['Chord', chord, anyScript(['upload', 'download'], { file }), '40s', 24],
])('%s', (_, system, script, duration, count) => {
  const options = { numRuns: runs(count) };

  test.prop([fc.noBias(fc.tuple(script, anyNetwork, anyCut, anyChange, fc.nat(4_000)))], options)(
    'what happens behind a lasting partition changes no input on this side',
    ([entries, network, cut, change, afterMs]) => {
      const faults = [{ at: `${CUT_MS}ms`, partition: { between: [THERE, HERE], ...cut } }];
      const scenario = { nodes: 4, duration, network: { latency: '20ms', ...network }, faults, script: entries };
      expectSameInputs(system, scenario, { at: `${CUT_MS + 1 + afterMs}ms`, ...change });
    },
  );

  test.prop([fc.noBias(fc.tuple(script, anyNetwork, anyChange, fc.nat(6_000)))], options)(
    'nothing reaches another process sooner than the latency allows',
    ([entries, network, change, afterMs]) => {
      const links = [{ between: [HERE, THERE], latency: `${FAR_MS}ms` }];
      const scenario = {
        nodes: 4,
        duration: '20s',
        network: { latency: '20ms', links, ...network },
        faults: [],
        script: entries,
      };
      const atMs = CUT_MS - 2_000 + afterMs;
      expectSameInputs(system, scenario, { at: `${atMs}ms`, ...change }, atMs + FAR_MS);
    },
  );
});

test.each(['rpc', 'ordered'])('a partition hides whether a process has joined at the address of an %s', (kind) => {
  const faults = [{ at: 0, partition: { between: [HERE, 'rest'] } }];
  const script = [{ at: '2s', [kind]: { node: 0, to: 4, timeoutMs: 30_000 } }];
  expectSameInputs(probe, { nodes: 4, duration: '1m', faults, script }, { at: '1s', join: 1 });
});
