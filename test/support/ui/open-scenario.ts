import { readFileSync } from 'node:fs';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { drawPicture } from '../../../tui/picture/picture.ts';
import type { Size } from '../../../tui/screen/surface.ts';
import { systems } from '../sim/why.ts';
import { type DashboardHarness, keysOf, openDashboard } from './dashboard.ts';

export const SMALL = { columns: 80, rows: 24 };
export const MIDDLE = { columns: 120, rows: 40 };

export const at = (time: string) => ['g', ...keysOf(time), 'enter'];

/** A dashboard with a shipped scenario, a file, or the text of a scenario. */
export function openScenario(source: string, size: Size = MIDDLE, others = systems) {
  const isText = source.includes('\n');
  const file = isText ? 'test.yaml' : source.endsWith('.yaml') ? source : `scenarios/${source}.yaml`;
  const loaded = loadScenario(isText ? source : readFileSync(file, 'utf8'), { file, systems: others });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const harness = openDashboard(loaded.plan, { scenario: loaded.scenario, size, colours: 'dark' });
  const view = () => harness.session.getSnapshot().view;
  return {
    ...harness,
    plan: loaded.plan,
    view,
    picture: (room: Size = { columns: 110, rows: 30 }) => drawPicture(view(), harness.dashboard.getSnapshot().ui, room),
    select(name: string) {
      const peer = view().peers.find((each) => each.name === name);
      if (peer === undefined) throw new Error(`there is no ${name}`);
      harness.session.act({ kind: 'select', peer: peer.address });
    },
    /** Steps forward until it is true. */
    stepUntil(isThere: () => boolean) {
      for (let steps = 0; !isThere(); steps++) {
        if (steps === 3000) throw new Error('it did not happen in 3,000 events');
        harness.press('right');
      }
    },
  };
}

export function finishExplaining({ session, clock }: DashboardHarness): void {
  clock.passUntil(() => session.getSnapshot().explanation?.isFinal !== false);
}

const network = 'seed: 4\nduration: 2m\nnetwork: { latency: { uniform: [20ms, 60ms] }, loss: 1% }\n';
const crashes = 'faults: [ { rate: 60/min, crash: { nodes: any, restart: after 2s } } ]\n';
const servers = (nodes: number) => Math.min(8, Math.ceil(nodes / 10));

/** A busy run of each system, with about this number of processes. */
export const BUSY: Readonly<Record<string, (nodes: number) => string>> = {
  chord: (nodes) =>
    `system: chord\nnodes: ${nodes}\nconfig: { idBits: 12, stabilize: 1s, files: { perPeer: 1 } }\nworkload: [ { lookup: { rate: 5/s } } ]\n${network}${crashes}`,
  supernode: (nodes) =>
    `system: supernode\nnodes: ${nodes}\nconfig: { supernodes: ${servers(nodes)}, catalogue: 60 }\nworkload: [ { find: { rate: 5/s } } ]\n${network}${crashes}`,
  superpeer: (nodes) =>
    `system: superpeer\nnodes: ${nodes}\nconfig: { superpeers: ${servers(nodes)}, catalogue: 60 }\nworkload: [ { search: { rate: 5/s } } ]\n${network}${crashes}`,
  news: (nodes) =>
    `system: news\nconfig: { users: ${nodes}, commissions: ${servers(nodes)}, standby: true }\nworkload: [ { publish: { rate: 5/s } }, { read: { rate: 5/s } } ]\n${network}${crashes}`,
  gossip: (nodes) =>
    `system: gossip\nnodes: ${nodes}\nconfig: { t1: 10s, t2: 500ms, t3: 500ms, suspicion: 3s }\n${network}${crashes}`,
};
