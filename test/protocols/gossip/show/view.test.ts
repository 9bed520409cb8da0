import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import type { JudgeState } from '../../../../protocols/gossip/judge/state.ts';
import { MAX_MATRIX_SIDE, viewWith } from '../../../../protocols/gossip/show/view.ts';
import type { GossipTypes } from '../../../../protocols/gossip/types.ts';
import { MINUTE, planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import { crash } from '../../../support/protocols/runs.ts';
import { script } from '../context.ts';

describe('the view', () => {
  const plan = planOf(gossip, {
    nodes: 4,
    durationUs: 10 * MINUTE,
    settings: { strategy: 'described', files: 2, t1: '20s' },
    network: { latency: { kind: 'constant', us: 200_000 } },
    actions: script([[60, crash('n3')]]),
  });
  const simulation = new Simulation<GossipTypes>(plan);
  simulation.runUntil(90 * SECOND);
  const seen = () => viewWith(simulation.world, simulation.judged as JudgeState, 0, []);

  test('shows which peer knows which version', () => {
    const { matrix, peers } = seen();
    expect(peers.map(({ address }) => address)).toEqual([0, 1, 2, 3]);
    expect(matrix.rows).toEqual([0, 1, 2, 3]);
    expect(matrix.columns).toEqual([0, 1, 2, 3]);
    expect(matrix.cells[0][0]).toMatchObject({ kind: 'own' });
    expect(matrix.cells[3].every(({ kind }) => kind === 'down')).toBe(true);
    expect(matrix.cells[1][3]).toMatchObject({ kind: 'held', overdue: false, suspected: false });
  });

  test('follows the newest version of each origin along its curve', () => {
    const { updates, matrix } = seen();
    expect(updates.map(({ origin }) => origin)).toEqual(matrix.columns);
    const shares = updates[0].curve.map(({ share }) => share);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(updates[2]).toMatchObject({ name: 'n2', version: `1.${simulation.world.process(2).state.own.version}` });
  });

  test('shows the messages on their way', () => {
    while (simulation.countInFlight() === 0 && simulation.step());
    const [talk] = seen().talk;
    expect(talk.versions).toHaveLength(1);
  });

  test('is plain data, also before the first event', () => {
    const view = seen();
    expect(JSON.parse(JSON.stringify(view))).toEqual(view);
    const fresh = new Simulation<GossipTypes>(plan);
    expect(viewWith(fresh.world, fresh.judged as JudgeState, 0, []).updates).toEqual([]);
  });

  test('shows a window around the selected peer', () => {
    const settings = { strategy: 'push' };
    const large = new Simulation<GossipTypes>(planOf(gossip, { nodes: 150, durationUs: MINUTE, settings }));
    large.runUntil(40 * SECOND);
    for (const selected of [0, 75, 149]) {
      const { matrix } = viewWith(large.world, large.judged as JudgeState, selected, []);
      expect(matrix.rows).toHaveLength(MAX_MATRIX_SIDE);
      expect(matrix.rows).toContain(selected);
      expect(matrix.columns).toHaveLength(MAX_MATRIX_SIDE);
      expect(matrix.columns).toContain(selected);
    }
  });

  test('shows all origins if only a few have published', () => {
    const few = new Simulation<GossipTypes>(
      planOf(gossip, { nodes: 150, durationUs: MINUTE, settings: { strategy: 'push', publishers: 2 } }),
    );
    few.runUntil(40 * SECOND);
    const columns = new Set<string>();
    for (const selected of [0, 100, 149]) {
      const { matrix } = viewWith(few.world, few.judged as JudgeState, selected, []);
      expect(matrix.columns).toHaveLength(2);
      expect(matrix.cells.every((row) => row.length === 2)).toBe(true);
      columns.add(String(matrix.columns));
    }
    expect(columns.size).toBe(1);
  });
});
