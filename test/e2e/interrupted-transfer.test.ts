/** A download stalls in a partition after 4 of its 10 seconds, and times out. Each output tells both. */
import { expect, test } from 'vitest';
import { messageLines } from '../../cli/text/messages.ts';
import { Simulation } from '../../sim/index.ts';
import { messagesReport } from '../../sim/report/messages.ts';
import { StepRecorder } from '../../sim/steps/recorder.ts';
import { createManifest, TraceWriter } from '../../sim/trace/writer.ts';
import { viewAt } from '../player/open.ts';
import { loadText } from '../support/load-text.ts';
import { readTrace } from '../support/sim/trace-reader.ts';
import { explained } from '../support/sim/why.ts';

const text = `system: superpeer
variant: hardened
duration: 30s
config: { superpeers: 1, balancer: false, fileSize: 10MB, transferTime: 0, transferTimeout: 15s }
network: { latency: 1ms, bandwidth: 8Mbit/s }
participants: { ana: { files: [ film.avi ], via: superpeer-1 }, bea: { files: 0, via: superpeer-1 } }
script:
  - { at: 5s, download: { node: bea, resource: film.avi } }
  - { at: 9.05s, partition: { between: [ ana, bea ] } }
`;
const { plan } = loadText(text);

function simulate(observer = null): Simulation {
  const run = new Simulation(plan, { observer });
  run.run();
  return run;
}

test('the report counts the stall and the abort', () => {
  const lines = messageLines({ messages: messagesReport(simulate()) }, { width: 80 });
  expect(lines).toContain('  transfers: 1 started, 1 stall, 1 aborted');
});

test('the trace has the stall, and a drop with the same progress', () => {
  const lines: string[] = [];
  const manifest = createManifest({ plan, file: 'test.yaml', text, overrides: [], engine: '1.0.0' });
  const writer = new TraceWriter(manifest, (line) => lines.push(line));
  writer.end(simulate(new StepRecorder(writer)));
  const consequences = [...readTrace(lines)].flatMap(({ follows = [] }) => follows);
  const [stall, drop] = consequences.filter(({ what }) => what === 'transfer' || what === 'drop');
  expect(stall.state).toBe('stalled');
  expect(drop).toMatchObject({ reason: 'abandoned', transfer: { sentBytes: stall.sentBytes } });
});

test('`why` shows the partition, the stall and the abort in this order', () => {
  const run = new Simulation(plan);
  while (run.history[0]?.status !== 'completed') run.step();
  const { steps } = explained(plan, { kind: 'answer', record: run.history[0], us: run.nowUs, event: run.events });
  expect(steps.map((step) => step.text).join('\n')).toMatch(/partition.*stalled at 40%.*aborted at 40%/s);
});

test.each([10, 15])('at %d s, the pictures have the message where it stalled', (seconds) => {
  const flight = viewAt(text, seconds).flights.find(({ kind }) => kind === 'file');
  expect(flight).toMatchObject({ progress: expect.closeTo(0.4, 1), text: expect.stringContaining('stalled') });
});
