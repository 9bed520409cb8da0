/** What the processes of each system note for the judge and the log, in runs in which much happens. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { textContextOf, valueText } from '../../../sim/steps/text.ts';
import { runs } from '../../support/long.ts';
import { planned } from './sweep.ts';

const FILES = { config: { files: { perPeer: 2 } } };
const RUNS: Readonly<Record<string, object>> = {
  chord: { nodes: 8, ...FILES, workload: [{ lookup: { rate: '1/s' } }, { download: { rate: '1/s' } }] },
  supernode: { workload: [{ find: { rate: '1/s' } }, { removeResource: { rate: '1/s' } }] },
  superpeer: { workload: [{ search: { rate: '1/s' } }, { download: { rate: '1/s' } }] },
  news: { workload: [{ publish: { rate: '1/s' } }, { read: { rate: '1/s' } }, { addArea: { rate: '1/m' } }] },
  gossip: {
    nodes: 8,
    config: { strategy: 'described' },
    workload: [{ addFile: { rate: '1/s' } }, { whoHas: { rate: '1/s' } }],
  },
};

const KINDS: Readonly<Record<string, string>> = {
  chord: 'droppedKeys joined left newPredecessor newSuccessor stored successorDead tookKeys',
  supernode: 'answered missed multicast removed',
  superpeer: 'answered forwarded foundElsewhere handed',
  news: 'assigned ended loggedIn',
  gossip: 'knows learned sending updated',
};

describe.each(Object.entries(RUNS))('%s', (system, keys) => {
  function runWith(seed: number, duration: string, rates: Readonly<Record<string, string>>) {
    const churn = { ...rates, until: '1m', keep: 4 };
    const plan = planned(JSON.stringify({ system, duration, seed, churn, ...keys }));
    const notes: { readonly kind: string }[] = [];
    const effect = (_: number, { kind, value }: { readonly kind: string; readonly value: unknown }) => {
      if (kind === 'note') notes.push(value as never);
    };
    const simulation = new Simulation(plan, { observer: { effect } });
    simulation.run();
    return { simulation, notes };
  }

  test('notes each kind of event', () => {
    const { notes } = runWith(3, '2m', { joins: '0.3/s', leaves: '0.3/s', crashes: '0.1/s' });
    expect([...new Set(notes.map(({ kind }) => kind))]).toEqual(expect.arrayContaining(KINDS[system].split(' ')));
  });

  test('keeps the contract under any churn, and each note has a complete text', async () => {
    const rate = fc.integer({ min: 1, max: 30 }).map((count) => `${count}/m`);
    const rates = fc.record({ joins: rate, leaves: rate, crashes: rate });
    const property = fc.property(fc.nat(), rates, (seed, churn) => {
      const { simulation, notes } = runWith(seed, '70s', churn);
      expect(simulation.contractViolation).toBeNull();
      const context = textContextOf(simulation);
      const texts = notes.map((note) => valueText('note', note, context));
      expect(texts.filter((text) => /^$|undefined|NaN|\[object/.test(text))).toEqual([]);
    });
    await fc.assert(property, { numRuns: runs(6) });
  });
});
