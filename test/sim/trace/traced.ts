import { type Plan, Simulation } from '../../../sim/index.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { createManifest, TraceWriter } from '../../../sim/trace/writer.ts';

/** Runs the plan, and returns the lines of its trace. */
export function runWithTrace(plan: Plan, untilUs = Infinity) {
  const lines: string[] = [];
  const source = { plan, file: 'greet.yaml', text: 'system: greeters\n', overrides: ['nodes=4'], engine: '1.2.3' };
  const writer = new TraceWriter(createManifest(source), (line) => lines.push(line));
  const simulation = new Simulation(plan, { observer: new StepRecorder(writer) });
  simulation.runUntil(untilUs);
  writer.end(simulation);
  return { simulation, lines };
}
