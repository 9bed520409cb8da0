/** Queueing theory is the oracle. The mean service time is 10 ms. */
import { expect, test } from 'vitest';
import { isFull } from '../../../support/long.ts';
import { runCalls } from '../../../support/systems/calls.ts';

const SERVICE_S = 0.01;
const EXPONENTIAL = { exponential: '10ms' };
/** A longer run has a smaller sampling error. */
const [DURATION, TOLERANCE] = isFull ? ['4000s', 0.03] : ['400s', 0.07];

function measure(load: object, time: unknown) {
  const { metric } = runCalls(load, { duration: DURATION, processing: { nodes: 0, time }, measure: { from: '10s' } });
  return {
    throughput: metric('calls per second'),
    utilization: metric('utilization'),
    responseS: metric('calls latency') / 1e6,
    waitS: metric('queueing delay') / 1e6,
  };
}

const expectNear = (value: number, theory: number, tolerance = TOLERANCE) =>
  expect(Math.abs(value / theory - 1), `${value}, in theory ${theory}`).toBeLessThan(tolerance);

test.each(
  (isFull ? [0.5, 0.8] : [0.5]).flatMap((rho) => [
    ['M/D/1', rho, '10ms', 0],
    ['M/M/1', rho, EXPONENTIAL, 1],
  ]),
)('%s at a load of %d has the delays of the Pollaczek–Khinchine formula', (_, rho, time, variation) => {
  const { throughput, utilization, responseS, waitS } = measure({ rate: `${100 * rho}/s` }, time);
  const theoryS = (SERVICE_S * rho * (1 + variation)) / (2 * (1 - rho));
  expectNear(responseS, theoryS + SERVICE_S);
  expectNear(waitS, theoryS, TOLERANCE / rho);
  expectNear(utilization, rho);
  expectNear(throughput, rho / SERVICE_S);
});

test.each([1, 10, 30])(
  "a server with closed-loop clients (N = %d) agrees with mean-value analysis and Little's law",
  (clients) => {
    const thinkS = 0.1;
    const theory = { responseS: 0, throughput: 0 };
    for (let n = 1; n <= clients; n++) {
      theory.responseS = SERVICE_S * (1 + theory.throughput * theory.responseS);
      theory.throughput = n / (theory.responseS + thinkS);
    }
    const { throughput, responseS } = measure({ clients, think: { exponential: '100ms' } }, EXPONENTIAL);
    expectNear(responseS, theory.responseS);
    expectNear(throughput, theory.throughput);
    expectNear(throughput * (responseS + thinkS), clients);
  },
);

test('the percentiles of the queueing delay of M/M/1 follow P(wait > t) = ρ · exp(−μ(1 − ρ)t)', () => {
  const rho = 0.5;
  const more = { duration: DURATION, processing: { nodes: 0, time: EXPONENTIAL }, measure: { from: '10s' } };
  const { metric } = runCalls({ rate: `${100 * rho}/s` }, more);
  for (const [statistic, tail] of Object.entries({ p90: 0.1, p99: 0.01 }))
    expectNear(
      metric('queueing delay', statistic) / 1e6,
      (SERVICE_S * Math.log(rho / tail)) / (1 - rho),
      2 * TOLERANCE,
    );
});
