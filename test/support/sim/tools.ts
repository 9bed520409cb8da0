/** Gives one scenario to the tools, without their threads and files. */
import { vi } from 'vitest';
import { Simulation, type System } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { loadText } from '../load-text.ts';

export const only = (system: System) => new Map([[system.name, system]]);
export const viaJson = (data: unknown) => JSON.parse(JSON.stringify(data));

/** The first run of a study has the seed 1 too. */
export const toScenario = ({ name }: System, keys: string) => `{ system: ${name}, seed: 1, ${keys} }`;

export function runOnce(system: System, text: string) {
  const simulation = new Simulation(loadText(text, { systems: only(system) }).plan);
  simulation.run();
  return { simulation, json: viaJson(reportOf(simulation, { title: '', file: 's.yaml', text, overrides: [] })) };
}

/** The list of what the library prints from now on. */
export function captureWarnings(): readonly string[] {
  const texts: string[] = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((text) => void texts.push(String(text)));
  return texts;
}
