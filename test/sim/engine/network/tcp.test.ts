/** Connections under faults. The links have 8 Mbit/s and 10 ms, so 10 MB and a handshake take 10.04 s. */
import { describe, expect, test } from 'vitest';
import { at, constant, does, type RunSpec, runToEnd, S, UDP } from '../../../support/engine/scripted-runs.ts';
import { ask, echo, inputsOf } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

const MB = 1_000_000;
const BANDWIDTH = 8_000_000;
type Actions = NonNullable<RunSpec['actions']>;

/** A positive number is the size of the request, a negative one the size of the reply. */
const messages = {
  echo: { purpose: 'tests', bytes: ({ n }) => Math.max(0, n) },
  echoed: { purpose: 'tests', bytes: ({ n }) => Math.max(0, -n) },
};
const call = (bytes: number, timeoutS = 60, name = '', ms = 0) =>
  does(ms, 0, { ...ask(1, echo(bytes), timeoutS * S), name });
const [ping, upload, download] = [call(0), call(10 * MB), call(-10 * MB)];
const cut = (ms: number, length?: string, more = {}) => at(ms, 'partition', { between: [1, 0], for: length, ...more });
const reboot = (ms: number, restart: string) => at(ms, 'crashHost', { nodes: 1, restart });

function run(actions: Actions, network: RunSpec['network'] = {}, more: RunSpec = {}) {
  const links = { latency: constant(10), bandwidth: BANDWIDTH, ...network };
  return runToEnd({ system: { messages }, durationUs: 600 * S, sampleUs: 600 * S, network: links, actions, ...more });
}

/** When and how the last request ended. */
const outcome = (...args: Parameters<typeof run>) =>
  inputsOf(run(...args), 0)
    .at(-1)
    ?.split(' ', 2)
    .join(' ');

// Retransmissions come 0.2, 0.6, 1.4, 3, 6.2, 12.6, … seconds after a loss.
test.each<[string, Actions, string]>([
  ['no fault', [upload], '10.040 echoed'],
  ['a cut of 5 s', [upload, cut(1_000, '5s')], '16.240 echoed'],
  ['a cut of 50 ms at the end', [upload, cut(10_000, '50ms')], '10.240 echoed'],
  ['a cut of the acknowledgements', [upload, cut(1_000, '1s', { 'one-way': true })], '11.440 echoed'],
  ['a cut that outlasts the retries', [download, cut(1_000, '10s')], '22.640 echoed'],
  ['a cut that outlasts the longest backoff', [call(10 * MB, 500), cut(1_000, '210s')], '334.640 echoed'],
  ['half of the packets are lost for 4 s', [upload, at(1_000, 'degrade', { loss: 0.5, for: '4s' })], '12.040 echoed'],
  ['an earlier transfer has timed out', [call(100 * MB, 1), call(10 * MB, 60, '', 5_000)], '15.040 echoed'],
  ['the receiver pauses', [upload, at(1_000, 'pause', { nodes: 1, for: '5s' })], '10.040 echoed'],
  ['the receiver crashes', [upload, at(1_000, 'crash', 1)], '1.010 reset'],
  ['the receiver crashes during a long cut', [upload, cut(1_000, '10s'), at(2_000, 'crash', 1)], '13.620 reset'],
  ["the receiver's host reboots", [upload, reboot(1_000, '2s')], '4.020 reset'],
  ["the sender's host reboots", [download, reboot(1_000, '2s')], '60.000 timeout'],
  ['the sender exits', [download, at(1_000, 'leave', 1)], '10.040 echoed'],
  ['the sender exits, and its host crashes', [download, at(1_000, 'leave', 1), reboot(2_000, '1s')], '60.000 timeout'],
  ['a connect during a reboot', [reboot(0, '400ms'), ping], '0.640 echoed'],
  ['a reboot that outlasts the retries', [reboot(0, '7s'), ping], '60.000 timeout'],
  ['a reboot after the handshake', [ping, reboot(15, '400ms')], '0.640 reset'],
  ['a reboot before the first byte', [upload, reboot(15, '400ms')], '0.640 reset'],
  ['a reboot after a lost acceptance', [ping, cut(5, '10ms'), reboot(20, '400ms')], '0.650 echoed'],
  ['a reboot after a lost reply', [ping, cut(25, '10ms'), reboot(40, '10ms')], '60.000 timeout'],
  ['a crash after a lost reply', [ping, cut(25, '10ms'), at(40, 'crash', 1)], '0.050 reset'],
  ['an exit after a lost reply', [ping, cut(25, '10ms'), at(40, 'leave', 1)], '0.240 echoed'],
])('the outcome of a request: %s', (_, actions, expected) => {
  expect(outcome(actions)).toBe(expected);
});

test('a fault that stalls a transfer has changed something', () => {
  expect(run([upload, cut(1_000, '50ms')]).faults[1]).toMatchObject({ changed: 1, why: null });
});

test.each([{ loss: 0.2 }, { bursts: { begin: 0.125, end: 0.5 } }])(
  'with %j, a fifth of the bytes on the wire are lost',
  (network) => {
    expect(run([upload], network).counters.bytes).toBe(12.5 * MB);
  },
);

test('a transfer ends at once when its only limit does', () => {
  expect(outcome([at(0, 'degrade', { bandwidth: '1Mbit/s', for: '2s' }), upload], { bandwidth: null })).toBe(
    '2.020 echoed',
  );
});

describe('a request that has timed out', () => {
  const executions = (...args: Parameters<typeof run>) => inputsOf(run(...args), 1).length;

  test('is executed only if its last byte had left', () => {
    expect(executions([call(MB, 1.019)])).toBe(0);
    expect(executions([call(MB, 1.02)])).toBe(1);
    expect(executions([call(MB, 0.5)], { requests: UDP })).toBe(0);
  });

  test('is not executed by a later incarnation', () => {
    expect(executions([call(0, 0.021)])).toBe(1);
    expect(executions([call(0, 0.021), at(22, 'crash', { nodes: 1, restart: '1ms' })])).toBe(0);
  });
});

describe('an idle timeout of 1 s', () => {
  const idle = (bytes: number) => call(bytes, 1, 'idle');
  const access = [{ who: who(1), up: null, down: BANDWIDTH }];

  test.each<[string, Actions, RunSpec['network'], string]>([
    ['lets an upload finish', [idle(10 * MB)], {}, '10.040 echoed'],
    ['lets a download finish', [idle(-10 * MB)], {}, '10.040 echoed'],
    ['works over UDP', [idle(10 * MB)], { requests: UDP }, '10.020 echoed'],
    ["works in the sender's queue", [idle(10 * MB)], { transfers: 'queued' }, '10.040 echoed'],
    [
      "works in the receiver's queue",
      [idle(10 * MB)],
      { transfers: 'queued', bandwidth: null, access },
      '10.040 echoed',
    ],
    ['survives short stalls', [idle(10 * MB), cut(2_000, '500ms'), cut(4_000, '500ms')], {}, '11.240 echoed'],
    ['runs from the start of a stall', [idle(10 * MB), cut(2_000)], {}, '3.000 timeout'],
    ['runs from the crash of a host', [idle(-10 * MB), at(2_000, 'crashHost', 1)], {}, '3.000 timeout'],
    ['runs from the last byte', [idle(10 * MB), at(0, 'pause', 1)], {}, '11.020 timeout'],
    ['is a total timeout for small messages', [idle(0), at(0, 'pause', 1)], {}, '1.000 timeout'],
  ])('%s', (_, actions, network, expected) => {
    expect(outcome(actions, network)).toBe(expected);
  });
});

test.each([
  ['rto on a fast link', 10, '0.240 echoed'],
  ['a round trip on a slow link', 400, '2.400 echoed'],
])('a lost segment is sent again after %s', (_, ms, expected) => {
  expect(outcome([cut(0, '1ms', { between: [0, 1] }), ping], { latency: constant(ms) })).toBe(expected);
});

test('the round trip includes the latency that a fault adds', () => {
  const slow = at(0, 'degrade', { latency: '390ms' });
  expect(outcome([slow, cut(0, '1ms', { between: [0, 1] }), ping])).toBe('2.400 echoed');
});
