/** A small run in each format: a log for ShiViz, a timeline for Perfetto, a diagram for Mermaid. */

import { expect, test } from 'vitest';
import { mermaidDiagram } from '../../../extensions/export/mermaid.ts';
import { perfettoLines } from '../../../extensions/export/perfetto.ts';
import { shivizLines } from '../../../extensions/export/shiviz.ts';
import { filterTimeline, TimelineWriter } from '../../../extensions/export/timeline.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { textContextOf } from '../../../sim/steps/text.ts';
import { loadText } from '../../support/load-text.ts';
import { testTranscripts } from '../../support/transcripts.ts';
import { played, QUIET } from './timelines.ts';

testTranscripts('test/extensions/export/testdata/runs', (text) => {
  const { plan } = loadText(text);
  return (question) => {
    const [format, fromUs = '0', ...only] = question.split(' ');
    const writer = new TimelineWriter(Number(fromUs));
    const simulation = new Simulation(plan, { observer: new StepRecorder(writer) });
    simulation.run();
    const timeline = only.length === 0 ? writer : filterTimeline(writer, new Set(only.map(Number)));
    if (format === 'shiviz') return [...shivizLines(timeline, textContextOf(simulation))];
    if (format === 'perfetto') return [...perfettoLines(timeline, simulation)];
    const { lines, rows, leftOut } = mermaidDiagram(timeline, simulation);
    return [...lines, `${rows} rows, ${leftOut} left out`];
  };
});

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
