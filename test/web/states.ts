/** States of the page from real runs, which a test then changes. */
import { readFileSync } from 'node:fs';
import { readRecording } from '../../sim/recording/read.ts';
import { toPageState } from '../../web/worker/page-state.ts';
import { type DashboardHarness, openDashboard } from '../support/ui/dashboard.ts';
import { teaching } from '../support/ui/memory-disk.ts';
import { at, openScenario } from '../support/ui/open-scenario.ts';
import { planFromText } from '../support/ui/scenarios.ts';

export const RING = `title: A small ring
system: chord
nodes: 4
duration: 100s
config: { idBits: 6 }
network: { latency: 100ms }
script: [ { at: 1s, lookup: { node: n0, key: 30 } }, { at: 2s, lookup: { node: n1, key: 9 } } ]
`;

export const stateOf = ({ session }: Pick<DashboardHarness, 'session'>, filter = '') =>
  toPageState(session.getSnapshot(), filter);

/** Four peers. One lookup is answered, and one is on its way. */
export function ring() {
  const run = openScenario(RING);
  run.press(...at('2.05s'));
  run.select('n1');
  return run;
}

export function lesson(name: string) {
  const recording = readRecording(readFileSync(`scenarios/lessons/${name}.recording`), name);
  const { plan, scenario } = planFromText(recording.scenario.text, recording.scenario.file);
  const harness = openDashboard(plan, { scenario, recordings: teaching(recording, scenario) });
  harness.session.driver.redraw();
  harness.clock.pass(500);
  return harness;
}

export const RUN = {
  engine: '9.0.0',
  scenario: { file: 'folder/ring.yaml', text: RING },
  seed: null,
  overrides: [],
  recording: null,
  event: null,
  fingerprint: null,
};
