/** A small run in each format: a trace, a log for ShiViz, a timeline for Perfetto, a diagram for Mermaid. */

import { expect, test } from 'vitest';
import { mermaidDiagram } from '../../../sim/export/mermaid.ts';
import { perfettoLines } from '../../../sim/export/perfetto.ts';
import { shivizLines } from '../../../sim/export/shiviz.ts';
import { filterTimeline, TimelineWriter } from '../../../sim/export/timeline.ts';
import { type Observer, SECOND, Simulation } from '../../../sim/index.ts';
import { Highlights } from '../../../sim/lesson/highlights.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { datedEventText, factText, textContextOf } from '../../../sim/steps/text.ts';
import { createManifest, TraceWriter } from '../../../sim/trace/writer.ts';
import { linesOf } from '../../support/lines-of.ts';
import { loadText } from '../../support/load-text.ts';
import { testTranscripts } from '../../support/transcripts.ts';

testTranscripts('test/sim/export/testdata/runs', (text) => {
  const { plan } = loadText(text);
  const played = (observer: Observer): Simulation => {
    const simulation = new Simulation(plan, { observer });
    simulation.run();
    return simulation;
  };
  return (question) => {
    const [format, fromUs = '0', ...only] = question.split(' ');
    const writer = new TimelineWriter(Number(fromUs));
    const simulation = played(new StepRecorder(writer));
    const timeline = only.length === 0 ? writer : filterTimeline(writer, new Set(only.map(Number)));
    switch (format) {
      case 'mermaid': {
        const { lines, rows, leftOut } = mermaidDiagram(timeline, simulation);
        return [...lines, `${rows} rows, ${leftOut} left out`];
      }
      case 'shiviz':
        return [...shivizLines(timeline, textContextOf(simulation))];
      case 'perfetto':
        return [...perfettoLines(timeline, simulation)];
      case 'trace': {
        const lines: string[] = [];
        const source = { plan, file: 'test.yaml', text, overrides: ['seed=1'], engine: '0.0.0-test' };
        const trace = new TraceWriter(createManifest(source), (line) => lines.push(line));
        const run = new Simulation(plan, { observer: new StepRecorder(trace) });
        run.run();
        trace.end(run);
        return lines;
      }
      case 'highlights': {
        const highlights = new Highlights();
        const run = new Simulation(plan, { observer: new StepRecorder(highlights) });
        highlights.take();
        run.runUntil(plan.durationUs / 2);
        const first = highlights.take();
        run.run();
        return [...linesOf('the first half', first), ...linesOf('the second half', highlights.take())];
      }
      default: {
        const context = textContextOf(simulation);
        const lines: string[] = [];
        played({
          event: (event) => lines.push(datedEventText(event, context)),
          input: (process, input) => lines.push(`  ${factText({ what: 'input', process, input }, context)}`),
        });
        return lines;
      }
    }
  };
});

function played(keys: string, fromUs = 0) {
  const timeline = new TimelineWriter(fromUs);
  const { plan } = loadText(`{ system: greeters, duration: 3s, ${keys} }`);
  const simulation = new Simulation(plan, { observer: new StepRecorder(timeline) });
  simulation.runUntil(plan.durationUs);
  return { timeline, simulation };
}

const QUIET = 'config: { beat: 1m }';

test('a run with a pause, a crash and a fault that changes nothing, in each format', async () => {
  const { timeline, simulation } = played(
    `nodes: 2, ${QUIET}, sample: 1s, expect: { all are up: always },
    script: [ { at: 1s, greet: { node: 0, target: 1 } }, { at: 2s, greet: { node: 1, target: 0 } } ],
    faults: [ { at: 500ms, restart: 0 }, { at: 1100ms, pause: { nodes: 1, for: 200ms } }, { at: 1500ms, degrade: { loss: 1%, for: 1ms } },
      { at: 2010ms, crash: { nodes: 1, restart: after 500ms } }, { at: 2800ms, leave: 0 } ]`,
    SECOND / 2,
  );
  const lines = [
    ...mermaidDiagram(timeline, simulation).lines,
    ...shivizLines(timeline, textContextOf(simulation)),
    ...perfettoLines(timeline, simulation),
  ];
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('testdata/faults.txt');
});
