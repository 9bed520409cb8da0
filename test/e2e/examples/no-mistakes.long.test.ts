/** The boundary to a user's system must leave right code alone: that of the manual, and the five systems. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { systems as builtIn, systemsIn } from '../../../protocols/registry.ts';
import { listSystemMistakes } from '../../../sim/contract/boundary/run.ts';
import { allProcesses } from '../../../sim/contract/helpers.ts';
import { Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { factText, textContextOf } from '../../../sim/steps/text.ts';

const FOLDER = 'docs/examples';
/** These need packages from the registry. */
const WITH_PACKAGES = /node_modules|libp2p|bittorrent/;
const [PARTS, EVENTS_PER_PART] = [4, 500];

const files = readdirSync(FOLDER, { recursive: true }).map((name) => join(FOLDER, name));
const modules = files.filter(
  (file) => /\.ts$/.test(file) && !WITH_PACKAGES.test(file) && / = defineSystem\b/.test(readFileSync(file, 'utf8')),
);

/** Plays the beginning of the scenario with all its texts and some scenes. Null if it is for another system. */
function listMistakes(file: string, systems) {
  const loaded = loadScenario(readFileSync(file, 'utf8'), { file, systems, overrides: ['strict=true'] });
  if (!loaded.ok) return null;
  const read = (fact, _step, run) => factText(fact, textContextOf(run));
  const run = new Simulation(loaded.plan, { observer: new StepRecorder({ read }) });
  const { world, plan } = run;
  for (let part = 0; part < PARTS; part++) {
    run.runUntil(Infinity, EVENTS_PER_PART);
    const focus = { selected: 0, followed: null, isHeld: false, arrows: [], answers: [], named: new Set([0]) };
    plan.system.scene?.(world, run.judged, { ...focus, shown: allProcesses(world) });
  }
  reportOf(run, { title: file, file, overrides: [] });
  return listSystemMistakes(plan, world).map(({ evidence }) => `${file}: ${evidence}`);
}

test.each(modules)('the scenarios beside %s', async (module) => {
  const systems = new Map(systemsIn(await import(resolve(module))).map((system) => [system.name, system]));
  const scenarios = files.filter((file) => file.endsWith('.yaml') && dirname(file) === dirname(module));
  expect(scenarios.flatMap((file) => listMistakes(file, systems) ?? [])).toEqual([]);
});

test.each([...builtIn.keys()])('the demonstration of %s', (name) => {
  expect(listMistakes(`scenarios/demo/${name}.yaml`, builtIn)).toEqual([]);
});
