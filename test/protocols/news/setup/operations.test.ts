import { describe, expect, test } from 'vitest';
import { news } from '../../../../protocols/news/index.ts';
import { MILLISECOND, planOf, Simulation } from '../../../../sim/index.ts';
import { runText } from '../../../support/load-text.ts';
import { isLong } from '../../../support/long.ts';
import { FIRST } from '../../../support/protocols/first.ts';
import { JudgeHarness } from '../judge/harness.ts';
import { everything, runNews, work } from '../runs.ts';

const names = (specs: readonly { readonly name: string | null }[]) => specs.map(({ name }) => name);

describe('an operation with missing arguments', () => {
  /** The last of the candidates is drawn. user2 has subscribed to politics and culture. */
  function make(harness: JudgeHarness, user: string, name: string, args: Readonly<Record<string, unknown>> = {}) {
    const { world, judged } = harness;
    const random = { ...FIRST, pick: <T>(items: readonly T[]) => items[items.length - 1] };
    const draw = { world, judged, issuer: world.addressOf(user), random, index: (count: number) => count - 1 };
    return news.operations[name].make(args, draw);
  }

  test.each([
    ['user1', 'addArea', {}, { area: 'area-2' }],
    ['user2', 'addArea', {}, null],
    ['user2', 'addArea', { area: 'chess' }, { area: 'chess' }],
    ['user1', 'deleteArea', {}, { area: 'sport' }],
    ['user2', 'deleteArea', {}, null],
    ['user2', 'deleteArea', { area: 'chess' }, { area: 'chess' }],
    ['user1', 'subscribe', {}, { area: 'culture' }],
    ['user2', 'unsubscribe', {}, { area: 'politics' }],
    ['user2', 'read', {}, { area: 'politics', unread: false }],
    ['user2', 'read', { unread: true }, { area: 'politics', unread: true }],
    ['user2', 'publish', {}, { area: 'sport', text: 'news 2' }],
    ['user2', 'publish', { text: '' }, { area: 'sport', text: '' }],
  ])('%s: %s with %j is %j', (user, kind, args, made) => {
    expect(make(new JudgeHarness({ areas: 3 }).publish(), user, kind, args)).toEqual(
      made === null ? null : { kind, ...made },
    );
  });

  test.each([
    [{}, ['politics', 2, 'news 2']],
    [{ area: 'sport' }, null],
    [{ text: 'news 1' }, ['politics', 1, 'news 1']],
    [{ text: 'news 3' }, ['sport', 3, 'news 3']],
    [{ text: 'none' }, null],
    [{ area: 'sport', text: 'none' }, ['sport', 0, 'none']],
    [{ area: 'sport', id: 3 }, ['sport', 3, 'news 3']],
    [{ area: 'sport', id: 9 }, ['sport', 9, null]],
    [{ area: 'sport', id: 9, text: 'news 3' }, ['sport', 9, 'news 3']],
    [{ area: 'politics', id: 1, text: 'news 2' }, ['politics', 1, 'news 1']],
    [{ area: 'sport', text: 'goal' }, ['sport', 4, 'goal']],
  ])('deleteNews with %j is %j', (args, made) => {
    const harness = new JudgeHarness().publish(2, 'user1', 'politics').publish(1, 'user2');
    for (let i = 0; i < 2; i++) harness.commitFor('user2', { kind: 'publish', area: 'sport', text: 'goal' });
    const expected = made === null ? null : { kind: 'deleteNews', area: made[0], id: made[1], text: made[2] };
    expect(make(harness, 'user1', 'deleteNews', args)).toEqual(expected);
  });

  test('deleteNews takes the user’s own item if others have published the same text', () => {
    const harness = new JudgeHarness();
    for (const [user, area] of [
      ['user2', 'politics'],
      ['user1', 'politics'],
      ['user2', 'sport'],
    ])
      harness.commitFor(user, { kind: 'publish', area, text: 'goal' });
    expect(make(harness, 'user1', 'deleteNews', { text: 'goal' })).toMatchObject({ area: 'politics', id: 2 });
  });

  test('is asked only of clients', () => {
    const { all } = new JudgeHarness().world;
    expect(names(all.filter((process) => news.operations.read.issuable?.(process)))).toEqual(['user1', 'user2']);
  });
});

const QUICK = { latency: { kind: 'constant', us: MILLISECOND } } as const;

describe('missing arguments are drawn', () => {
  test.runIf(isLong)('from existing areas, and from the user’s own news', () => {
    const run = runNews({
      variant: 'hardened',
      seed: 3,
      network: QUICK,
      settings: { users: 6 },
      workload: everything(),
    });
    const refusals = run.simulation.history.filter(({ outcome }) => outcome?.kind === 'refused');
    expect(run.simulation.history.length).toBeGreaterThan(300);
    // Users log out now and then, and register although they are registered.
    expect(refusals.length / run.simulation.history.length).toBeLessThan(0.35);
    const kinds = new Set(run.simulation.history.map(({ operation }) => operation.kind));
    expect(kinds.size).toBe(Object.keys(news.operations).length);
  });

  test('and the operation is skipped if there is nothing to draw from', () => {
    const parts = {
      variant: 'hardened',
      settings: { users: 2, areas: 0, administrators: 0 },
      workload: [work('read', 1), work('publish', 1), work('addArea', 1), work('deleteNews', 1)],
    };
    const simulation = new Simulation(planOf(news, parts));
    simulation.run();
    expect(simulation.history).toHaveLength(0);
    expect(Object.keys(simulation.skipped).sort()).toEqual(['addArea', 'deleteNews', 'publish', 'read']);
  });
});

describe('new users', () => {
  const run = (keys: string) =>
    runText(
      `{ system: news, variant: hardened, nodes: 3, config: { areas: [sport] }, network: { latency: 5ms }, ${keys} }`,
    );
  const listResults = ({ history }: Simulation) =>
    history.map(({ operation, judgement }) => `${operation.kind} ${judgement?.verdict}`);

  test.each(['', 'area: sport'])('keep the readings going under churn (%s)', (area) => {
    const late = run(
      `duration: 40s, churn: { nodes: client, sessions: { length: 10s } }, workload: { read: { every: 500ms, from: 20s, ${area} } }`,
    ).history.filter(({ outcome }) => outcome?.kind === 'news').length;
    // Of 40 arrivals, only those at the very start or end of a session get no news.
    expect(late).toBeGreaterThanOrEqual(36);
  });

  test.each(['described', 'hardened'])(
    'of %s have a linearizable history, although no operation subscribes',
    (variant) => {
      const { history, world, judged } = runText(`{ system: news, variant: ${variant}, nodes: 2, duration: 20s,
      script: { at: 1s, join: 6 }, workload: { read: 20/s } }`);
      expect(history.filter(({ operation }) => operation.subscribe).length).toBeGreaterThanOrEqual(6);
      expect(news.properties['area histories are linearizable'].checkFully(world, judged)).toBeNull();
    },
  );

  test('get no result of a reading if they cannot subscribe', () => {
    const faults = '[{ at: 1s, join: 1 }, { at: 2s, pause: database }]';
    const workload = '{ read: { every: 1s, from: 2s, count: 2, by: user4 } }';
    const results = listResults(run(`duration: 5m, faults: ${faults}, workload: ${workload}`));
    expect(results).toEqual(['read failed', 'read failed']);
  });

  test.each([
    ['1', 'user4', ['read correct', 'read correct']],
    ['{ name: zoe }', 'zoe', ['read refused', 'read refused']],
  ])('after `join: %s`, two readings by %s are %j', (join, user, results) => {
    const workload = `{ read: { every: 1s, from: 2s, count: 2, area: sport, by: ${user} } }`;
    expect(listResults(run(`duration: 8s, script: { at: 1s, join: ${join} }, workload: ${workload}`))).toEqual(results);
  });

  test('are rightly refused if a script reads at any moment of their registration', () => {
    const readings = Array.from(
      { length: 25 },
      (_, i) => `{ at: ${1001 + 3 * i}ms, read: { node: user4, area: sport } }`,
    );
    const keys = `duration: 2s, script: [{ at: 1s, join: 1 }, ${readings}]`;
    expect(new Set(listResults(run(keys)))).toEqual(new Set(['read refused']));
  });
});
