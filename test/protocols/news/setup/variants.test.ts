/** Each flaw of the service as it was described: once shown, and under many seeds, faults and loads never seen when fixed. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MILLISECOND, type PlanParts, SECOND } from '../../../../sim/index.ts';
import { eachNth, isLong, runs } from '../../../support/long.ts';
import { at, crash, pause } from '../../../support/protocols/runs.ts';
import { answersIn, ask, everything, firstViolation, often, runNews, work } from '../runs.ts';

/** One whole commission. */
const COMMISSION1 = ['commission1', 'commission1-1', 'commission1-2'];
const QUICK = { latency: { kind: 'constant', us: 5 * MILLISECOND } } as const;

describe('flaw 1: clients are sent to a dead node until the next health check', () => {
  const parts: PlanParts = {
    seed: 2,
    durationUs: 30 * SECOND,
    network: QUICK,
    settings: { users: 6, replicas: 2, areas: 6, healthEvery: '20s', giveUpAfter: '5s' },
    workload: [work('publish', 4)],
    actions: [at(10.5 * SECOND, crash(COMMISSION1))],
  };

  test('described: operations fail although another node could have served them', () => {
    const run = runNews({ ...parts, variant: 'described' });
    expect(firstViolation(run, 'no operation fails needlessly')).toContain('no node responded');
    expect(run.summary['failed operations']).toBeGreaterThan(5);
  });

  test('hardened: the client asks the agent for another node', () => {
    const run = runNews({ ...parts, variant: 'hardened' });
    expect(run.broken).toEqual([]);
    expect(run.summary['failed operations']).toBe(0);
    expect(run.summary['retried operations']).toBeGreaterThan(0);
  });

  test('hardened: the agent checks a node at once when a client got no answer from it', () => {
    const run = runNews({ ...parts, variant: 'hardened' });
    expect(run.summary['longest fail-over time']).toBeLessThan(2 * SECOND);
    const described = runNews({ ...parts, variant: 'described' });
    expect(described.summary['longest fail-over time']).toBeGreaterThan(5 * SECOND);
  });
});

describe('flaw 2: a request that timed out is executed again', () => {
  const parts: PlanParts = {
    seed: 2,
    durationUs: 60 * SECOND,
    network: QUICK,
    settings: { users: 4, services: 1, replicas: 1, areas: 1, clientTimeout: '1s' },
    // What arrives at a paused node waits there, and is done when it goes on.
    actions: [
      at(10 * SECOND, pause('commission1-1', 3 * SECOND)),
      ask(10.5, 'user1', 'publish', { area: 'sport', text: 'once' }),
      ask(30, 'user2', 'read', { area: 'sport' }),
    ],
  };

  test('described: the news is published twice, and the history is not linearizable', () => {
    const run = runNews({ ...parts, variant: 'described' });
    expect(firstViolation(run, 'no publish appears twice')).toMatch(
      /^user1 published "once" once, but sport got it \d+ times/,
    );
    expect(answersIn(run)[1]).toMatch(/^user2: read all news of sport → "once" by user1, "once" by user1/);
    expect(run.simulation.history[1].judgement?.verdict).toBe('duplicate');
    expect(run.summary['areas not linearizable']).toBe(1);
    expect(firstViolation(run, 'area histories are linearizable')).toContain('user2 reads all news: "once", "once"');
  });

  test('hardened: the database recognizes the request by its key', () => {
    const run = runNews({ ...parts, variant: 'hardened' });
    expect(answersIn(run)[0]).toMatch(/^user1: publish "once" to sport → published after \d retr/);
    expect(answersIn(run)[1]).toBe('user2: read all news of sport → "once" by user1');
    expect(run.broken).toEqual([]);
  });
});

describe('flaw 3: two agents assign an area to different nodes at the same time', () => {
  const parts: PlanParts = {
    seed: 1,
    durationUs: 40 * SECOND,
    network: QUICK,
    settings: { users: 6, agents: 2, services: 4, replicas: 1, areas: 6 },
    workload: [work('publish', 2)],
    actions: [at(10.5 * SECOND, crash(['commission1', 'commission1-1'], 10 * SECOND))],
  };

  test('described: an assignment to a live node is overwritten, and the agents send clients to two nodes', () => {
    const run = runNews({ ...parts, variant: 'described' });
    expect(firstViolation(run, 'no area is served by two nodes')).toMatch(
      /agent1 sends clients of \w+ to commission\d, agent2 to commission\d/,
    );
    expect(firstViolation(run, 'no assignment is overwritten')).toMatch(
      /was assigned to commission\d, although commission\d served it and was alive/,
    );
  });

  test('hardened: the second agent learns the assignment of the first', () => {
    const run = runNews({ ...parts, variant: 'hardened' });
    expect(run.broken).toEqual([]);
    expect(run.summary['fail-overs']).toBeGreaterThan(0);
  });

  test('one trait makes the difference', () => {
    const run = runNews({ ...parts, variant: 'hardened', traits: { comparesAndSets: false } });
    expect(run.broken).toContain('no assignment is overwritten');
  });
});

describe('flaw 4: unread news are read and then marked', () => {
  const setting = { users: 2, services: 1, replicas: 2, areas: 1, subscriptions: 1 };
  const twoReadings: PlanParts = {
    durationUs: 30 * SECOND,
    network: QUICK,
    settings: setting,
    actions: [
      ask(5, 'user1', 'publish', { area: 'sport', text: 'x' }),
      ask(10, 'user2', 'read', { area: 'sport', unread: true }),
      ask(10, 'user2', 'read', { area: 'sport', unread: true }),
    ],
  };

  test('described: two readings at once deliver twice', () => {
    const run = runNews({ ...twoReadings, variant: 'described' });
    expect(answersIn(run).slice(1)).toEqual([
      'user2: read the unread news of sport → "x" by user1',
      'user2: read the unread news of sport → "x" by user1',
    ]);
    expect(firstViolation(run, 'no unread news is delivered twice')).toContain(
      'delivers "x" as unread, but user2 has received it before',
    );
  });

  test('hardened: only one of them delivers the news', () => {
    const run = runNews({ ...twoReadings, variant: 'hardened' });
    expect(answersIn(run).slice(1).sort()).toEqual([
      'user2: read the unread news of sport → "x" by user1',
      'user2: read the unread news of sport → none',
    ]);
    expect(run.broken).toEqual([]);
  });

  /** The node crashes after the marking is committed and before the client has its answer. */
  const crashBetween: PlanParts = {
    durationUs: 18 * SECOND,
    network: QUICK,
    settings: { ...setting, replicas: 1, workTime: '10ms' },
    actions: [
      ask(5, 'user1', 'publish', { area: 'sport', text: 'x' }),
      ask(10, 'user2', 'read', { area: 'sport', unread: true }),
      at(10.105 * SECOND, crash('commission1-1', 2 * SECOND)),
    ],
  };
  /** The instants at which the crash may come, in milliseconds after the request. */
  const INSTANTS = Array.from({ length: 30 }, (_, i) => 10 + (i * 5) / 1000);
  const crashAt = (seconds: number): PlanParts => ({
    ...crashBetween,
    actions: [...crashBetween.actions!.slice(0, 2), at(seconds * SECOND, crash('commission1-1', 2 * SECOND))],
  });

  test('described: a crash at a certain instant loses the news for the reader', () => {
    const runAt = (seconds: number) => runNews({ ...crashAt(seconds), variant: 'described' });
    const instant = INSTANTS.find((seconds) => runAt(seconds).wasViolated('no unread news is lost'));
    expect(instant).toBeDefined();
    const run = runAt(instant!);
    expect(answersIn(run)[1]).toMatch(/^user2: read the unread news of sport → none after \d+ retr/);
  });

  test('hardened: no crash loses them, since a repeated request gets the same answer', () => {
    for (const seconds of eachNth(3, INSTANTS)) {
      const run = runNews({ ...crashAt(seconds), variant: 'hardened' });
      expect(answersIn(run)[1]).toMatch(/^user2: read the unread news of sport → "x" by user1/);
      expect(run.broken).toEqual([]);
    }
  });
});

describe('flaw 5: an area is deleted during a publication', () => {
  const parts = (delayMs: number): PlanParts => ({
    durationUs: 7 * SECOND,
    network: QUICK,
    settings: { users: 2, services: 1, replicas: 1, areas: 1 },
    actions: [
      ask(5, 'user2', 'publish', { area: 'sport', text: 'x' }),
      ask(5 + delayMs / 1000, 'user1', 'deleteArea', { area: 'sport' }),
    ],
  });
  const DELAYS_MS = Array.from({ length: 40 }, (_, i) => i * 3);

  test('described: with a certain delay the news outlives its area', () => {
    const orphans = DELAYS_MS.map((delay) =>
      firstViolation(runNews({ ...parts(delay), variant: 'described' }), 'nothing outlives its area'),
    );
    expect(orphans).toContain('there are news of sport, which does not exist');
  });

  test('hardened: with no delay; the publication comes before the deletion or is refused', () => {
    for (const delay of eachNth(3, DELAYS_MS)) {
      const run = runNews({ ...parts(delay), variant: 'hardened' });
      expect(run.broken).toEqual([]);
      expect(answersIn(run)[0]).toMatch(/published|refused: no such area/);
      expect(answersIn(run)[1]).toMatch(/done/);
    }
  });
});

describe('flaw 6: one agent down stops its clients, one database down stops all', () => {
  const parts: PlanParts = {
    seed: 1,
    durationUs: 40 * SECOND,
    network: QUICK,
    settings: { users: 6, agents: 2, giveUpAfter: '5s' },
    workload: [work('publish', 2), work('listAreas', 1)],
    actions: [at(10 * SECOND, crash('agent1'))],
  };

  test('described: the clients of the agent that is down fail, though another is up', () => {
    const run = runNews({ ...parts, variant: 'described' });
    expect(firstViolation(run, 'no operation fails needlessly')).toContain('no agent responded');
  });

  test('hardened: clients change to the other agent, and the standby replaces the primary', () => {
    const run = runNews({
      ...parts,
      variant: 'hardened',
      settings: { ...parts.settings, giveUpAfter: '15s', standby: true },
      actions: [...parts.actions!, at(30 * SECOND, crash('database'))],
    });
    expect(run.broken).toEqual([]);
    expect(run.summary['failed operations']).toBe(0);
    expect(run.simulation.world.process(run.judged.primary).name).toBe('standby');
  });

  test('described: a standby has all data, but does not take over', () => {
    const run = runNews({
      ...parts,
      variant: 'described',
      settings: { ...parts.settings, standby: true },
      actions: [at(30 * SECOND, crash('database'))],
    });
    expect(firstViolation(run, 'no operation fails needlessly')).toContain('responded');
    expect(run.simulation.world.process(run.judged.primary).name).toBe('database');
  });
});

describe('hardened, under many seeds, faults and loads', () => {
  const UNTIL = 40 * SECOND;
  const names = [
    'commission1',
    'commission2',
    'commission3',
    'commission1-1',
    'commission2-1',
    'commission3-2',
    'agent1',
    'agent2',
    'database',
    'user1',
    'user2',
  ] as const;

  test.runIf(isLong)('no property is ever broken', async () => {
    const tallies = { retried: 0, failovers: 0, checked: 0 };
    await fc.assert(
      fc.property(
        fc.record({
          seed: fc.nat(),
          faulty: fc.uniqueArray(fc.constantFrom(...names), { minLength: 1, maxLength: 6 }),
          perSecond: fc.constantFrom(0.03, 0.1),
          downUs: fc.constantFrom(500 * MILLISECOND, 3 * SECOND, 12 * SECOND),
          loss: fc.constantFrom(0, 0, 0.03),
          latencyUs: fc.constantFrom(2 * MILLISECOND, 20 * MILLISECOND, 200 * MILLISECOND),
          busy: fc.constantFrom(0.5, 1, 3),
          standby: fc.boolean(),
        }),
        ({ seed, faulty, perSecond, downUs, loss, latencyUs, busy, standby }) => {
          const run = runNews({
            variant: 'hardened',
            seed,
            durationUs: 60 * SECOND,
            settings: { users: 8, agents: 2, services: 3, replicas: 2, standby, databaseTimeout: '2s' },
            network: { loss, latency: { kind: 'exponential', meanUs: latencyUs } },
            workload: everything(busy),
            faultRates: faulty.map((name) => often(crash(name, downUs), perSecond, UNTIL)),
          });
          // Lost packets and slow links cost time for which no process is to blame.
          const isQuiet = loss === 0 && latencyUs < 100 * MILLISECOND;
          const timed = ['areas fail over in time', 'no operation fails needlessly'];
          expect(run.broken.filter((name) => isQuiet || !timed.includes(name))).toEqual([]);
          if (isQuiet) expect(run.monitor('every area is served').holds).toBe(true);
          expect(run.summary['areas not linearizable']).toBe(0);
          expect(run.summary['areas undecided']).toBe(0);
          tallies.retried += run.summary['retried operations'];
          tallies.failovers += run.summary['fail-overs'];
          tallies.checked += run.summary['answered operations'];
        },
      ),
      { numRuns: runs(5) },
    );
    // Or the faults did nothing.
    expect(tallies.retried).toBeGreaterThan(0);
    expect(tallies.failovers).toBeGreaterThan(0);
    expect(tallies.checked).toBeGreaterThan(500);
  });

  test.runIf(isLong)('described: the same faults and loads break most properties', () => {
    const broken = new Set<string>();
    for (let seed = 1; seed <= 3; seed++) {
      const run = runNews({
        variant: 'described',
        seed,
        durationUs: 60 * SECOND,
        settings: { users: 4, agents: 2, services: 3, replicas: 2, giveUpAfter: '8s' },
        network: { loss: 0.02 },
        workload: everything(2),
        faultRates: ['commission1', 'commission2-1', 'commission2-2', 'agent1'].map((name) =>
          often(crash(name, 8 * SECOND), 0.06, UNTIL),
        ),
      });
      for (const name of run.broken) broken.add(name);
    }
    // What one database gives in any case.
    for (const name of [
      'no acknowledged publish is lost',
      'only its author removes news',
      'clients read their writes',
      'one database acknowledges',
    ]) {
      expect([...broken]).not.toContain(name);
    }
    // Which of the flaws these few runs hit is chance. The tests above show each of them.
    const flaws = [
      'no publish appears twice',
      'nothing outlives its area',
      'area histories are linearizable',
      'no unread news is delivered twice',
      'no area is served by two nodes',
      'no operation fails needlessly',
    ];
    expect(flaws.filter((name) => broken.has(name)).length).toBeGreaterThan(flaws.length / 2);
  });
});
