/**
 * Each metric that a system declares meets two control runs: a longer one, and one without the fault.
 * By default a metric must not depend on the length, and must not vanish without the fault. The
 * patterns below name the others, so a new metric of another kind fails until it is listed.
 */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { isLedgerMetric } from '../../../sim/contract/ledger.ts';
import { listMetrics } from '../../../sim/contract/metric-table.ts';
import { crash, crashHost, isolate, measure, PUSH_SUM, pause } from './runs.ts';

const anyOf = (...patterns: RegExp[]) => new RegExp(patterns.map(({ source }) => source).join('|'));

/** Totals of periodic work, which grow with the run. */
const TOTALS = /^(maintenance messages|bytes sent|updates|entry messages|redundant messages)$/;

/** These describe the last moment of a run, or how its requests weigh against its periodic work. */
const UNSTEADY = /^coverage|^entries (fresh|\d)|^updates spreading|^redundancy|in flight|queue|^infective/;

/** The times of a repair. */
const REPAIRS = /(detection|re-homing|fail-over|mistake|convergence) time/;

/** Damage and reactions to it, of which a run without a fault has none. */
const SYMPTOMS = anyOf(
  /dead|stale|false|wrong|fail|ghost|missing|malformed|incorrect|time-outs|appendages|nodes removed/,
  /orphaned|dark|re-homings|retri|unserved|refused|not linearizable|undecided|suspected|residue|flickers|detections/,
);

/** Further scenarios, for the metrics that have no value in the healthy one. */
const FORMS: Record<string, Record<string, Record<string, unknown>>> = {
  supernode: {
    'stale locations': {
      variant: 'described',
      faults: crash('any 50% of node'),
      workload: { find: { rate: '5/s', from: '12s', until: '20s' } },
    },
  },
  chord: { 'verified lookups': { config: { verify: true } } },
  superpeer: { flooding: { config: { superpeers: 4, topology: 'ring', ttl: 3 } } },
  gossip: {
    'push-sum': PUSH_SUM,
    'a short partition': {
      script: { at: '35s', addFile: { node: 'n2', file: 'new' } },
      faults: { at: '12s', isolate: { nodes: 'n1', for: '15s' } },
      'cool-down': '40s',
    },
  },
};

/** A mean over updates, in which those of the partition weigh less in a longer run. */
const DILUTED = /^t_|^(time|rounds) to|^false suspicion rate/;

const LONGER = { 'cool-down': '120s' };

describe.each([...systems])('%s', (name, system) => {
  // The ledger's metrics need `publishFile`; `test/sim/engine/judge/ledger.test.ts` has them.
  const metrics = listMetrics(system).filter(
    (metric) => (metric.kind === 'own' && !isLedgerMetric(metric.name)) || metric.name === 'convergence time',
  );
  const forms = Object.entries({ 'its fault': {}, ...FORMS[name] }).map(([title, changes]) => ({
    title,
    changes,
    base: measure(name, metrics, changes),
  }));

  test('each metric has a value in some scenario', () => {
    const unseen = metrics.filter((metric) => !forms.some(({ base }) => Number.isFinite(base[metric.name].value)));
    expect(unseen.map((metric) => metric.name)).toEqual([]);
  });

  test.each(forms)('with $title, only totals grow in a longer run', ({ title, changes, base }) => {
    const changed = Object.entries(measure(name, metrics, { ...changes, ...LONGER })).flatMap(([metric, longer]) => {
      const { value, isWarned } = base[metric];
      if (UNSTEADY.test(metric) || value === longer.value || (isWarned && longer.isWarned)) return [];
      const isSteady = !REPAIRS.test(metric) && Math.abs(longer.value - value) <= 0.2 * value;
      // Push-sum stops, and a partition ends.
      const mayFall =
        title === 'push-sum' ? metric === 'send rate' : title === 'a short partition' && DILUTED.test(metric);
      const isRight = TOTALS.test(metric) ? longer.value > value : isSteady || (mayFall && longer.value < value);
      return isRight ? [] : `${metric}: ${value}, then ${longer.value}`;
    });
    expect(changed).toEqual([]);
  });

  test('without the fault, there is no damage and no repair, and the other metrics keep a value', () => {
    const [{ base }] = forms;
    const wrong = Object.entries(measure(name, metrics, { faults: [] })).flatMap(([metric, { value = 0 }]) => {
      const withFault = base[metric];
      if (UNSTEADY.test(metric)) return [];
      // Without a fault, it times the start of the system.
      if (metric === 'convergence time') return withFault.isWarned || value < withFault.value / 2 ? [] : metric;
      const isRight = SYMPTOMS.test(metric) || REPAIRS.test(metric) ? value === 0 : value > 0 || !withFault.value;
      return isRight ? [] : `${metric}: ${value}`;
    });
    expect(wrong).toEqual([]);
  });
});

const only = (system: string, ...names: string[]) =>
  listMetrics(systems.get(system)).filter(({ name }) => names.includes(name));

describe.each([
  ['news', 'primary', ['mean fail-over time', 'time until every area is served']],
  ['news', 'commission1', ['mean fail-over time', 'time until every area is served']],
  ['superpeer', 'superpeer-1', ['re-homing time mean', 'time until every live peer registered']],
  ['supernode', 'supernode-1', ['time until every live node registered']],
])('in %s, the replacement of %s', (system, server, names) => {
  const read = (fault: object) =>
    measure(system, only(system, ...names), { faults: fault, workload: [], duration: '15s' });

  test.each([pause, isolate, crashHost].map((fault) => fault(server)))(
    'takes no less time after %j than after a crash',
    (fault) => {
      const [crashed, silent] = [read(crash(server)), read(fault)];
      for (const name of names) {
        expect(crashed[name].value).toBeGreaterThan(0);
        expect(silent[name].value).toBeGreaterThanOrEqual(0.9 * crashed[name].value);
        expect(silent[name]).toEqual({ value: expect.toSatisfy(Number.isFinite), isWarned: false });
      }
    },
  );
});

test.each([
  ['slow rounds', { config: { t2: '8s', expiry: 'never' } }],
  ['a mass crash', { faults: crash('any 75%') }],
])('anti-entropy leaves no residue with %s', (_, changes) => {
  expect(measure('gossip', only('gossip', 'residue'), changes).residue.value).toBe(0);
});

test('a paused replica has failed over when a request to it has timed out, and not if the pause ends before', () => {
  const read = (length: string) => {
    const faults = { at: '12s', pause: { nodes: 'commission1-1', for: length } };
    const changes = { faults, config: { gatewayTimeout: '2s' }, duration: '15s' };
    return measure('news', only('news', 'mean fail-over time'), changes)['mean fail-over time'].value;
  };
  expect(read('25s')).toSatisfy((us: number) => us >= 2e6 && us < 25e6);
  expect(read('100ms')).toBeUndefined();
});
