/** The examples of the guide do what it says. The right values come from theory. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { averaging, cyclon, layered } from '../../../docs/examples/peersim/systems.ts';
import { simulate } from '../../../lib/test.ts';

const FOLDER = 'docs/examples/peersim';
const network = { latency: 0, requests: { transport: 'udp' } } as const;
const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value) / values.length;

test('the guide quotes the examples', () => {
  const sources = readdirSync(FOLDER)
    .map((file) => readFileSync(`${FOLDER}/${file}`, 'utf8'))
    .join('');
  const page = readFileSync('docs/how-to/from-peersim.md', 'utf8');
  const quotes = [...page.matchAll(/```(?:ts|yaml)\n([^`]*)/g)].map(([, code]) => code);
  expect(quotes.length).toBeGreaterThan(1);
  expect(quotes.filter((quote) => !sources.includes(quote))).toEqual([]);
});

test('the variance falls by 1/(2√e) in each cycle', () => {
  const run = simulate(averaging, { nodes: 500, duration: '15s', config: { degree: 200 }, network }).finish();
  const initial = 100 ** 2 / 12;
  expect(Math.abs((run.metric('variance') / initial) ** (1 / 15) - 1 / (2 * Math.sqrt(Math.E)))).toBeLessThan(0.015);
});

test.each([
  [{ latency: 0 }, true],
  [{ latency: '200ms' }, false],
  [{ rounds: '1s' }, false],
])('with the network %j, the sum is conserved: %s', (network, isConserved) => {
  const { nodes } = simulate(averaging, { nodes: 50, duration: '30s', network }).finish();
  expect(Math.abs(mean(nodes.map(({ state }) => state.value)) - 50) < 1e-9).toBe(isConserved);
});

test("Cyclon's in-degrees are those of its views, and far more even than in a random graph", () => {
  const run = simulate(cyclon, { nodes: 1000, duration: '50s', network, measure: { metrics: ['in-degree'] } }).finish();
  const links = run.nodes.flatMap(({ state }) => state.view.map(({ peer }) => peer));
  const degrees = run.nodes.map((_, address) => links.filter((peer) => peer === address).length);
  expect(run.metric('in-degree', 'max')).toBe(Math.max(...degrees));
  expect(run.metric('in-degree', 'mean')).toBeCloseTo(20, 1);
  const binomialVariance = 20 * (1 - 20 / 999);
  expect(mean(degrees.map((degree) => (degree - 20) ** 2))).toBeLessThan(binomialVariance / 2);
});

test('on top of Cyclon, the survivors of a mass crash forget the dead, and agree', () => {
  const faults = { at: '3s', crash: 'any 50%' };
  const run = simulate(layered, { nodes: 100, duration: '50s', network, faults }).finish();
  const neighbours = run.nodes.flatMap(({ status, state }) => (status === 'up' ? state.view : []));
  expect(new Set(neighbours.map(({ peer }) => run.nodes[peer].status))).toEqual(new Set(['up']));
  expect(run.metric('variance')).toBeLessThan(1e-12);
});
