// The four numbered flaws: each shows as described, and does not with the trait that fixes it, nor hardened.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { MINUTE, SECOND } from '../../../sim/index.ts';
import { crash, named, type Parts, run } from '../../support/protocols/runs.ts';
import type { PropertyName } from './context.ts';

const latency = { kind: 'exponential', meanUs: 50_000 } as const;

/** n3 dies for good. Only forwarding sends a peer the version that it has already. */
const death: Parts = {
  nodes: 8,
  durationUs: 15 * MINUTE,
  network: { latency },
  settings: { strategy: 'described' },
  actions: [{ atUs: 2 * MINUTE, action: crash('n3') }],
};

/** n3 has counted to 20 when it crashes; it is back in half a minute. */
const restart: Parts = {
  nodes: 8,
  durationUs: 15 * MINUTE,
  network: { latency },
  settings: { t1: '30s' },
  actions: [{ atUs: 10 * MINUTE, action: crash('n3', 30 * SECOND) }],
};

/** Forwarding and expiring are rare, so that some have expired n3 while others still tell of it. */
const rareForwarding: Parts = {
  nodes: 8,
  durationUs: 15 * MINUTE,
  network: { latency },
  settings: { t3: '5s', t4: '40s', expiry: '1m', maxAge: '1m' },
  actions: [{ atUs: 3 * MINUTE, action: crash('n3') }],
};

/** n3 is cut off while folders change. */
const cutOff: Parts = {
  nodes: 8,
  durationUs: 12 * MINUTE,
  network: { latency },
  actions: [{ atUs: 3 * MINUTE, action: { kind: 'isolate', who: named('n3'), answers: false, forUs: 4 * MINUTE } }],
  workload: [
    { operation: 'addFile', arrivals: { kind: 'rate', perSecond: 0.1 } },
    { operation: 'removeFile', arrivals: { kind: 'rate', perSecond: 0.1 } },
    { operation: 'whoHas', arrivals: { kind: 'rate', perSecond: 1 }, issuers: named('n3') },
  ],
};

describe.each([
  { flaw: 1, name: 'the zombie', parts: death, trait: 'ageTravels', breaks: ['no zombie', 'dead metadata gone'] },
  { flaw: 2, name: 'the mute restart', parts: restart, trait: 'incarnations', breaks: ['restarts heard'] },
  { flaw: 3, name: 'the flicker', parts: rareForwarding, trait: 'deathCertificates', breaks: ['no flicker'] },
  { flaw: 4, name: 'stale names', parts: cutOff, trait: 'answersBoundAge', breaks: ['no stale names'] },
] as const)('flaw $flaw, $name', ({ parts, trait, breaks }) => {
  const watch: readonly PropertyName[] = breaks;

  test('shows as described', () => {
    const described = run(gossip, { ...parts, variant: 'described' }, { watch });
    for (const name of breaks) expect(described.monitor(name).firstViolation, name).not.toBeNull();
  });

  test(`shows without ${trait} alone`, () => {
    const almost = run(gossip, { ...parts, traits: { [trait]: false } }, { watch });
    expect(breaks.some((name) => almost.monitor(name).firstViolation !== null)).toBe(true);
  });

  test('does not show hardened', () => {
    const hardened = run(gossip, parts, { watch });
    for (const name of breaks) expect(hardened.monitor(name).firstViolation, name).toBeNull();
  });
});

describe('flaw 4, as a client behind the partition sees it', () => {
  test('as described, answers use older and older metadata and show no age', () => {
    const { simulation, verdicts } = run(gossip, { ...cutOff, variant: 'described' }, { watch: [] });
    const ages = simulation.history.map(({ judgement }) => judgement?.measures?.['answer age'] ?? 0);
    expect(Math.max(...ages)).toBeGreaterThan(4 * MINUTE);
    expect(verdicts().ghost).toBeGreaterThan(0);
    for (const { outcome } of simulation.history) {
      if (outcome?.kind === 'holders') for (const { ageUs } of outcome.holders) expect(ageUs).toBeNull();
    }
  });

  test('hardened, no answer uses metadata older than maxAge, and each shows the age', () => {
    const { simulation } = run(gossip, cutOff, { watch: [] });
    const answers = simulation.history.filter(({ outcome }) => outcome?.kind === 'holders');
    expect(answers.length).toBeGreaterThan(100);
    for (const { judgement, outcome } of answers) {
      expect(judgement?.measures?.['answer age'] ?? 0).toBeLessThanOrEqual(2 * MINUTE + 5 * SECOND);
      if (outcome?.kind === 'holders') for (const { ageUs } of outcome.holders) expect(ageUs).not.toBeNull();
    }
  });
});
