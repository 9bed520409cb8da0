// A frame costs what it shows. The work is counted as the processes whose state is read.

import { expect, test, vi } from 'vitest';
import { ProcessRecord } from '../../sim/engine/processes/process-record.ts';
import { loadText } from '../support/load-text.ts';
import { openDashboard } from '../support/ui/dashboard.ts';

const NODES = 2500;
const WITHOUT_SCENE = '# with the default scene';

test.each([
  ['chord', WITHOUT_SCENE],
  ['chord', ''],
  ['supernode', ''],
  ['superpeer', ''],
  ['news', ''],
  ['gossip', ''],
  ['gossip', 'config: { strategy: rumor, publishers: 1 }'],
])('a step and each panel of a large network read a part of it: %s %s', (system, more) => {
  const { plan, scenario } = loadText(`system: ${system}\nnodes: ${NODES}\nduration: 1h\n${more}`);
  const parts = more === WITHOUT_SCENE ? { scene: undefined } : {};
  const { session, press, screen } = openDashboard(
    { ...plan, system: { ...plan.system, ...parts } },
    { scenario, size: { columns: 120, rows: 40 } },
  );
  const { world } = session.player.simulation;
  session.act({ kind: 'select', peer: 777 });
  press('right');
  expect(screen()).toMatch(/\d+ of 2,?\d{3} nodes drawn/);
  const before = session.getSnapshot().view;
  expect(before.scene.marks.map(({ process }) => process)).toContain(777);

  const [states, allMessages] = [vi.spyOn(ProcessRecord.prototype, 'state', 'get'), vi.spyOn(world, 'inFlight')];
  for (const key of ['right', '2', '3', '4', '5', '6', '1']) {
    press(key);
    screen();
  }
  const read = new Set(states.mock.contexts).size;
  states.mockRestore();
  const { events, scene, peers } = session.getSnapshot().view;
  expect(events).toBeGreaterThan(before.events);
  expect(read).toBeLessThan(NODES / 2);
  expect(scene.marks.length).toBeLessThan(NODES / 2);
  expect(allMessages).not.toHaveBeenCalled();
  expect(peers === before.peers).toBe(true);
});
