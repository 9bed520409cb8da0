/** A small run in each format: a trace, a log for ShiViz, a timeline for Perfetto, a diagram for Mermaid. */

import { mermaidDiagram } from '../../sim/export/mermaid.ts';
import { perfettoLines } from '../../sim/export/perfetto.ts';
import { shivizLines } from '../../sim/export/shiviz.ts';
import { filterTimeline, TimelineWriter } from '../../sim/export/timeline.ts';
import { type Observer, Simulation } from '../../sim/index.ts';
import { Highlights } from '../../sim/lesson/highlights.ts';
import { StepRecorder } from '../../sim/steps/recorder.ts';
import { datedEventText, factText, textContextOf } from '../../sim/steps/text.ts';
import { createManifest, TraceWriter } from '../../sim/trace/writer.ts';
import { linesOf } from '../support/lines-of.ts';
import { loadText } from '../support/load-text.ts';
import { testTranscripts } from '../support/transcripts.ts';

testTranscripts('test/export/runs', (text) => {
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
