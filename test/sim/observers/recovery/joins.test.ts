/** The warning "could not join", on the built-in systems. */
import { expect, test } from 'vitest';
import { SECOND, Simulation } from '../../../../sim/index.ts';
import { findWarnings } from '../../../../sim/report/warnings/table.ts';
import { loadText } from '../../../support/load-text.ts';

/** The different texts of the warning during a run. */
function collect(keys: string): readonly string[] {
  const run = new Simulation(loadText(`{ duration: 20s, ${keys} }`).plan);
  const texts = new Set<string>();
  for (let us = 0; us <= run.plan.durationUs; us += SECOND / 4) {
    run.runUntil(us);
    for (const { kind, evidence } of findWarnings(run, 'ui')) if (kind === 'not joined') texts.add(evidence);
  }
  return [...texts];
}

const lose = (role: string) => `system: ${role}, variant: hardened, nodes: 2, config: { ${role}s: 2 }`;

test.each([
  ['peers that wait for their turn to join', 'system: chord, nodes: 4, config: { start: staggered, joinEvery: 5s }'],
  ['nodes that have lost their supernode', `${lose('supernode')}, faults: { at: 3s, crash: supernode }`],
  ['peers that have lost their superpeer', `${lose('superpeer')}, faults: { at: 3s, crash: superpeer }`],
])('"could not join" is never said of %s', (_, keys) => {
  expect(collect(keys)).toEqual([]);
});

test('a join is not stuck within its first second, however short the run is', () => {
  const run = new Simulation(
    loadText('{ system: superpeer, nodes: 2, duration: 200ms, network: { latency: 1s } }').plan,
  );
  run.run();
  expect(findWarnings(run, 'report').map(({ kind }) => kind)).not.toContain('not joined');
});

test('a peer that had joined, and finds no superpeer after its restart, "could not rejoin"', () => {
  const faults = 'faults: [{ at: 3s, crash: superpeer }, { at: 4s, crash: { nodes: peer-1, restart: after 1s } }]';
  expect(collect(`${lose('superpeer')}, ${faults}`)).toEqual([expect.stringContaining('could not rejoin: peer-1')]);
});

test('replacements for which gossip has no room get the warning', () => {
  const churn = 'churn: { sessions: { length: 5s, downtime: 1s, return: false } }';
  expect(collect(`system: gossip, nodes: 4, config: { listed: 4 }, ${churn}`)).toContainEqual(
    expect.stringContaining('could not join'),
  );
});

test.each([
  [3, true],
  [10, false],
])('under churn, a ring of %i bits says that it has used up its identifiers: %s', (bits, isFull) => {
  const texts = collect(`system: chord, nodes: 4, config: { idBits: ${bits} }, churn: { sessions: { length: 3s } }`);
  expect(texts.some((text) => /8 identifiers.*idBits/.test(text))).toBe(isFull);
});

test('a scripted join says so too', () => {
  const keys = 'system: chord, duration: 2s, nodes: 8, config: { idBits: 3 }, script: { at: 1s, join: {} }';
  const run = new Simulation(loadText(`{ ${keys} }`).plan);
  run.run();
  expect(run.faults[0].why).toContain('idBits');
});
