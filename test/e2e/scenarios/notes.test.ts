/** What the processes of each system note for the judge and the log, in runs in which much happens. */
import { expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { planned } from './sweep.ts';

const CHURN = { churn: { joins: '0.3/s', leaves: '0.3/s', crashes: '0.1/s', until: '1m', keep: 4 } };
const FILES = { config: { files: { perPeer: 2 } } };
const RUNS: Readonly<Record<string, object>> = {
  chord: { nodes: 8, ...CHURN, ...FILES, workload: [{ lookup: { rate: '1/s' } }, { download: { rate: '1/s' } }] },
  supernode: { ...CHURN, workload: [{ find: { rate: '1/s' } }, { removeResource: { rate: '1/s' } }] },
  superpeer: { ...CHURN, workload: [{ search: { rate: '1/s' } }, { download: { rate: '1/s' } }] },
  news: { ...CHURN, workload: [{ publish: { rate: '1/s' } }, { read: { rate: '1/s' } }, { addArea: { rate: '1/m' } }] },
  gossip: { nodes: 8, ...CHURN, workload: [{ addFile: { rate: '1/s' } }, { whoHas: { rate: '1/s' } }] },
};

test.each(Object.entries(RUNS))('%s', async (system, run) => {
  const plan = planned(JSON.stringify({ system, duration: '2m', seed: 3, ...run }));
  const counts = new Map<string, number>();
  const effect = (_: number, { kind, value }: { readonly kind: string; readonly value: unknown }) => {
    if (kind !== 'note') return;
    const { kind: what } = value as { readonly kind: string };
    counts.set(what, (counts.get(what) ?? 0) + 1);
  };
  new Simulation(plan, { observer: { effect } }).run();
  const lines = [...counts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([kind, count]) => `${kind}: ${count}`);
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`testdata/notes/${system}.txt`);
});
