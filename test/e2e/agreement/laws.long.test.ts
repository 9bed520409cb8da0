/** A report agrees with its own run. `laws.ts` has the laws, and `npm run maintain search` checks them with new seeds. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { collectStatistics } from '../../../sim/report/metrics/statistics.ts';
import { measureMetric } from '../../../sim/report/metrics/value.ts';
import { loadText } from '../../support/load-text.ts';
import { CASE_FACTOR, eachNth, isFull, sample } from '../../support/long.ts';
import { test } from '../../support/property.ts';
import { SINGLE_RUNS } from '../../support/shipped.ts';
import { anyRun, FAULTS, type LawRun, planRun, STARTERS, toCommand } from './law-runs.ts';
import { findContradictions } from './laws.ts';

const CASES = (isFull ? 100 : 8) * CASE_FACTOR;

const listUnexcused = (plan, options = {}) =>
  findContradictions(plan, options).filter(({ excuse }) => excuse === undefined);

function expectNoContradiction(run: LawRun): void {
  expect(listUnexcused(planRun(run)).slice(0, 3), toCommand(run)).toEqual([]);
}

function finish(plan): Simulation {
  const run = new Simulation(plan);
  run.run();
  return run;
}

function withOneFault(system: string, variant: string, kind: string, victim = STARTERS[system].victims[0]): LawRun {
  const faults = [{ atMs: 30_300, kind, victim }];
  return { system, variant, seed: 1, settings: [], hasWrites: true, hasChurn: false, faults };
}

describe.each(Object.keys(STARTERS))('the starter of %s', (system) => {
  const { variants } = STARTERS[system];

  for (const variant of variants) {
    test.each(sample(Object.keys(FAULTS), variant, variants))(`${variant}, with %s`, (kind) => {
      expectNoContradiction(withOneFault(system, variant, kind));
    });
  }

  test.prop([anyRun(system)], { numRuns: CASES })('with random faults', expectNoContradiction);

  // A system that never recovers would keep the first law.
  test('its last variant recovers from a crash', () => {
    const run = finish(planRun(withOneFault(system, variants.at(-1), 'crash')));
    expect(run.recoveries.list()).toMatchObject([{ recoveredUs: expect.toSatisfy((us) => us > 30_300_000) }]);
  });

  test('the laws catch a system that always claims to be in order', () => {
    const plan = planRun(withOneFault(system, 'described', 'crash'));
    const careless = { ...plan, system: { ...plan.system, describeRecovery: () => 'all is well' } };
    expect(listUnexcused(careless).map(({ law }) => law)).toContain('in order');
  });
});

test('the laws catch a judge that rates a result only by the end of its operation', () => {
  const plan = planRun(withOneFault('superpeer', 'hardened', 'slow links'));
  const { judge } = plan.system;
  const verdict = (state, _atStart, record, world) =>
    judge.verdict(state, state, { ...record, startUs: world.nowUs }, world);
  const mutant = { ...plan, system: { ...plan.system, judge: { ...judge, verdict } } };
  expect(listUnexcused(mutant).map(({ law }) => law)).toContain('span');
});

const readCase = (name: string) =>
  loadText(readFileSync(new URL(`testdata/${name}.yaml`, import.meta.url), 'utf8')).plan;

describe('runs whose reports once contradicted them', () => {
  const names = readdirSync(new URL('testdata', import.meta.url)).map((file) => basename(file, '.yaml'));

  test.each(names)('%s keeps the laws', (name) => {
    expect(listUnexcused(readCase(name), { showsFlaws: name.startsWith('duplicates') })).toEqual([]);
  });

  test.each([
    [
      'a replica works on after its client gave up',
      'news',
      'described',
      910143,
      ['config.agents=1'],
      [
        [27_252, 'slow disks'],
        [28_159, 'crash', 'commission1'],
      ],
    ],
    [
      'a clock returns from the past',
      'gossip',
      'hardened',
      1,
      ['config.topology=line'],
      [[42_128, 'clocks behind for a while']],
    ],
    [
      'a partner crashes in silence',
      'superpeer',
      'described',
      1,
      ['config.redundancy=2'],
      [[36_457, 'host crash', 'superpeer-2']],
    ],
    [
      'a superpeer in a line lists its neighbours',
      'superpeer',
      'hardened',
      1,
      ['config.topology=line', 'config.ttl=3'],
      [],
    ],
  ])('%s', (_, system, variant, seed, settings, rows) => {
    const faults = rows.map(([atMs, kind, victim]) => ({ atMs, kind, victim }));
    const run = { system, variant, seed, settings, hasWrites: system === 'news', hasChurn: false, faults };
    expect(findContradictions(planRun(run)).filter(({ law }) => law !== 'span')).toEqual([]);
  });

  test.each([
    ['quorum-read-during-write', 'filesOf', ['fresh', 'stale']],
    ['search-overlaps-removal', 'search', ['correct', 'stale']],
  ])('%s: only the %s that overlaps the change has the best verdict', (name, kind, verdicts) => {
    const own = finish(readCase(name)).history.filter(({ operation }) => operation.kind === kind);
    expect(own.map(({ judgement }) => judgement.verdict)).toEqual(verdicts);
  });

  test.each(['no-repair-after-clock-jump', 'recovered-before-index-is-refilled'])(
    '%s recovers no sooner than it converges',
    (name) => {
      const run = finish(readCase(name));
      const { value } = measureMetric(run, collectStatistics(run), 'convergence time', null);
      expect(value).toBeGreaterThan(0);
      expect(run.recoveries.latest.recoveredUs).toBeGreaterThanOrEqual(run.lastDisturbanceUs + value);
    },
  );
});

/** A larger run would take many seconds. */
const MAX_NODES = 100;

const shipped = SINGLE_RUNS.filter((file) => !file.startsWith('scenarios/papers/'))
  .map((file) => ({ file, plan: loadText(readFileSync(file, 'utf8'), { file }).plan }))
  .filter(({ plan }) => (plan.nodes ?? 0) <= MAX_NODES);

test.each(eachNth(3, shipped))('$file', ({ plan }) => {
  const lossless = { ...plan, network: { ...plan.network, loss: 0, bursts: null } };
  expect(listUnexcused(lossless, { showsFlaws: true }).slice(0, 3)).toEqual([]);
});
