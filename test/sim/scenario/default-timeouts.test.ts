import { describe, expect, test } from 'vitest';
import { modify } from '../../../lib/index.ts';
import { chord } from '../../../protocols/chord/index.ts';
import { MILLISECOND as MS, planOf, SECOND } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { runWith } from '../../support/protocols/advice.ts';

const configOf = (lines: string) => loadText(`{ duration: 1s, ${lines} }`).plan.config;
const rpcTimeoutUs = (lines: string) => configOf(`system: chord, ${lines}`).rpcTimeoutUs;

describe("Chord's default timeout", () => {
  test.each([
    'network: {}',
    'network: { latency: 100ms }',
    'network: { latency: 50ms, loss: 1% }',
    'network: { latency: { exponential: 50ms } }',
    'network: { latency: 150ms, loss: 20%, requests: { transport: udp } }',
    'network: { rounds: 1s, loss: 20% }',
    'network: { links: [{ between: [n1, all], latency: 1s, loss: 100% }] }',
    'faults: { at: 0, degrade: { latency: 1s } }',
    'network: { latency: 1s }, variant: described',
  ])('stays 500 ms with %s', (lines) => {
    expect(rpcTimeoutUs(lines)).toBe(500 * MS);
  });

  // A request over TCP has four packets. Two losses of one of them cost 200 ms + 400 ms.
  test.each([
    ['latency: 125ms', 500],
    ['latency: 100ms, loss: 5%', 1000],
    ['latency: 100ms, loss: 5%, calm: 0', 1000],
    ['latency: 300ms, requests: { transport: udp }', 600],
    ['latency: { uniform: [0ms, 400ms] }', 1600],
    ['links: [{ between: [n1, all], latency: 1s }]', 4000],
    ['latency: 100ms, links: [{ from: n1, to: n2, loss: 5% }]', 1000],
    ['bursts: { begin: 5%, end: 50% }', 800],
    ['plane: { side: 200ms }', 1131],
    ['regions: { names: [a, b], latency: [[1ms, 300ms], [300ms, 1ms]] }', 1200],
  ])('outlasts a request with %s, which takes up to %d ms', (network, requestMs) => {
    expect(rpcTimeoutUs(`network: { ${network} }`)).toSatisfy((us) => us > requestMs * MS && us < 4 * requestMs * MS);
  });

  test('does not replace a value that the scenario sets, even the usual one', () => {
    expect(rpcTimeoutUs('network: { latency: 1s }, config: { rpcTimeout: 500ms }')).toBe(500 * MS);
  });

  test('follows the same rules in the plan of a program, and in a modified system', () => {
    const network = { latency: { kind: 'constant', us: SECOND } } as const;
    const timeoutUs = (settings = {}) =>
      planOf(modify(chord, { name: 'mine' }), { network, settings }).config.rpcTimeoutUs;
    expect(timeoutUs()).toBeGreaterThan(4 * SECOND);
    expect(timeoutUs({ rpcTimeout: '500ms' })).toBe(500 * MS);
  });
});

test('packet loss does not lengthen the wait for datagrams, which nothing sends again', () => {
  const config = configOf('system: supernode, variant: hardened, network: { loss: 20% }');
  expect(config.healthTimeoutUs).toBeGreaterThan(SECOND);
  expect(config.searchTimeoutUs).toBe(SECOND);
});

test('a timeout does not grow beyond a period that the scenario sets, but the others grow', () => {
  const config = configOf(
    'system: superpeer, variant: hardened, network: { latency: 1s }, config: { keepAliveEvery: 2s }',
  );
  expect(config.pingTimeoutUs).toBeLessThan(2 * SECOND);
  expect(config.requestTimeoutUs).toBeGreaterThan(4 * SECOND);
});

test.each([
  ['chord', 'paper', 'lookup', 'latency: 100ms, loss: 5%'],
  ['supernode', 'hardened', 'find', 'latency: 600ms'],
  ['superpeer', 'hardened', 'search', 'latency: { exponential: 250ms }'],
  ['news', 'hardened', 'read', 'latency: 300ms'],
])('without a fault, %s (%s) gives only correct results of %s with %s', (system, variant, operation, network) => {
  const { good, warnings } = runWith(`{ system: ${system}, variant: ${variant}, duration: 50s, nodes: 16,
    network: { ${network} }, workload: { ${operation}: { rate: 5/s, from: 15s, until: 35s } } }`);
  expect({ good, warnings }).toEqual({ good: 1, warnings: [] });
});
