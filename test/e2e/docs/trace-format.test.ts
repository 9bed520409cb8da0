/** The page on the trace format: its example is what the command writes. */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { Simulation } from '../../../sim/index.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { createManifest, TraceWriter } from '../../../sim/trace/writer.ts';
import { readTrace } from '../../support/sim/trace-reader.ts';

const PAGE = new URL('../../../docs/reference/trace.md', import.meta.url);
const page = readFileSync(PAGE, 'utf8');
const [, scenario] = /```yaml\n([\s\S]*?)```/.exec(page) ?? [];
const EXAMPLE = /```json\n([\s\S]*?)```/;

function traceOf(text: string): readonly string[] {
  const loaded = loadScenario(text, { file: 'tiny.yaml', systems });
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const lines: string[] = [];
  const source = { plan: loaded.plan, file: 'tiny.yaml', text, overrides: [], engine: '0.1.0' };
  const writer = new TraceWriter(createManifest(source), (line) => lines.push(line));
  const simulation = new Simulation(loaded.plan, { observer: new StepRecorder(writer) });
  simulation.run();
  writer.end(simulation);
  return lines;
}

describe('docs/reference/trace.md', () => {
  it('has a valid example', () => {
    const [, example] = EXAMPLE.exec(page) ?? [];
    const lines = [...readTrace(example.trimEnd().split('\n'))];
    expect(lines.length).toBeGreaterThan(5);
  });

  it('shows the trace of its scenario', async () => {
    const fresh = page.replace(EXAMPLE, () => `\`\`\`json\n${traceOf(scenario).join('\n')}\n\`\`\``);
    await expect(fresh).toMatchFileSnapshot(fileURLToPath(PAGE));
  });
});
