/**
 * A broken run never silently looks faster than its healthy twin. The times come from the table of
 * metrics, so a new one is tested too.
 */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { listMetrics } from '../../../sim/contract/metric-table.ts';
import { crash, FAULT_AT, HEALTHY, isolate, measure, PUSH_SUM, pause } from './runs.ts';

/** The times in which less is not better, or which say in their names what they leave out. */
const EXEMPT = [
  // Longer is better.
  /first bad/,
  / correct latency$/,
  // These wait for the workload, and not for a repair.
  /^time until found/,
];

const split = (at: string) => ({ at, partition: { between: ['any 50%', 'rest'] } });

interface Breakage {
  /** Faults after that of the healthy run. */
  readonly faults?: readonly object[];
  readonly variant?: string;
  readonly config?: object;
  /** The times that must be clearly worse. The others must only not be clearly better. */
  readonly delays: RegExp;
}

const BROKEN: Record<string, Record<string, Breakage>> = {
  supernode: {
    'no failover': { variant: 'described', delays: /convergence|accurate|registered/ },
    'no supernode': { faults: [crash('supernode', '30s')], delays: /convergence|accurate|registered/ },
    'paused supernodes': {
      faults: [crash('node-3', '30s'), pause('supernode', '30s')],
      delays: /convergence|accurate|registered|detection|in time/,
    },
    'no process': { faults: [crash('all', '30s')], delays: /convergence|accurate|registered/ },
  },
  chord: {
    'no repair': { config: { maintenance: 'off' }, delays: /convergence|ideal|in place/ },
    'a partition': { faults: [split(FAULT_AT)], delays: /convergence|ideal|in place|valid/ },
    'no process': { faults: [crash('all', '30s')], delays: /convergence|ideal|in place|valid/ },
  },
  superpeer: {
    'no failover': { variant: 'described', delays: /convergence|accurate|peer registered|re-hom/ },
    'no superpeer': { faults: [crash('superpeer', '30s')], delays: /convergence|accurate|peer registered|re-hom|know/ },
    'paused superpeers': { faults: [pause('superpeer', '30s')], delays: /convergence|accurate|peer registered|re-hom/ },
  },
  news: {
    'no service': { faults: [crash('commission2', '30s')], delays: /convergence|every area|fail.over/ },
    'an isolated service': { faults: [isolate('commission2', '30s')], delays: /convergence|every area|fail.over/ },
    'no database': { faults: [crash(['database', 'standby'], '30s')], delays: /convergence|every area|fail.over/ },
    'no agent': { faults: [crash('agent', '30s')], delays: /convergence|every area/ },
  },
  gossip: {
    'a partition': { faults: [split('30s')], delays: /convergence|up to date|to \d+%$|^t_|false suspicion/ },
    'an early expiry': { config: { expiry: '12s' }, delays: /detection|dead suspected/ },
    zombies: { variant: 'described', delays: /^convergence time|zombie|gone/ },
    'no process': { faults: [crash('all', '20s')], delays: /convergence|up to date|detection/ },
  },
};

describe.each([...systems])('%s', (name, system) => {
  const times = listMetrics(system).filter(
    (metric) => ['us', 'rounds'].includes(metric.unit) && !EXEMPT.some((each) => each.test(metric.name)),
  );

  function listFlattering(healthy: ReturnType<typeof measure>, changes: Record<string, unknown>, delays: RegExp) {
    return Object.entries(measure(name, times, changes)).flatMap(([time, { value, isWarned }]) => {
      const twin = healthy[time].value ?? 0;
      // The two runs draw different requests, so unaffected times vary.
      const flatters = delays.test(time) ? value <= 1.1 * twin : value < 0.7 * twin;
      return flatters && !isWarned ? `${time}: ${value}, and ${twin} if healthy` : [];
    });
  }

  const healthy = measure(name, times);

  test('the healthy run has converged, and no time is censored', () => {
    expect(healthy['convergence time'].value).toBeGreaterThanOrEqual(0);
    expect(Object.keys(healthy).filter((time) => healthy[time].value === Infinity)).toEqual([]);
  });

  test.each(Object.entries(BROKEN[name]))('with %s, no time looks better', (_, { delays, faults = [], ...changes }) => {
    expect(listFlattering(healthy, { ...changes, faults: [...HEALTHY[name].faults, ...faults] }, delays)).toEqual([]);
  });

  if (name === 'gossip')
    test.each([split('0s'), crash('all', '1s')])('push-sum is no faster after %j', (fault) => {
      expect(listFlattering(measure(name, times, PUSH_SUM), { ...PUSH_SUM, faults: fault }, /accurate/)).toEqual([]);
    });
});
