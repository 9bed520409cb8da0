import { describe, expect, test } from 'vitest';
import { DiagramWriter, mermaidDiagram } from '../../../extensions/export/mermaid.ts';
import { filterTimeline, type Timeline, TimelineWriter } from '../../../extensions/export/timeline.ts';
import { indices } from '../../../sim/base/collections.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { loadText } from '../../support/load-text.ts';
import { EMPTY, operationAt, played, playedBy, QUIET, STUCK_LOOKUP } from './timelines.ts';

const { simulation: ten } = played(`nodes: 10, ${QUIET}`);

describe('a diagram', () => {
  const diagramOf = (parts: Partial<Timeline>) => mermaidDiagram({ ...EMPTY, ...parts }, ten);

  test('needs a process', () => {
    const empty = { lines: ['sequenceDiagram', '  %% No messages'], rows: 0, leftOut: 0 };
    expect(diagramOf({ incidents: [{ us: 0, label: 'heal' }] })).toEqual(empty);
  });

  test('has at most 60 characters of a text', () => {
    const incidents = ['x'.repeat(57), 'x'.repeat(58), 'a \n b&\u001b'].map((label) => ({ us: SECOND, label }));
    expect(diagramOf({ incidents, operations: [operationAt(0, 3)] }).lines.slice(1)).toEqual([
      '  participant p3 as greeter-3',
      '  Note over p3: 0us greet 1',
      '  Note over p3: 0us aborted',
      `  Note over p3,p3: 1s ${'x'.repeat(57)}`,
      `  Note over p3,p3: 1s ${'x'.repeat(57)}…`,
      '  Note over p3,p3: 1s a b#38;\\u001b',
    ]);
  });

  test('has a note for what an event says of its process, but none for a start', () => {
    const [start] = played('nodes: 1').timeline.steps;
    const event = { ...(start.fact as { event: object }).event, kind: 'rot', says: 'loses its data' };
    const steps = [start, { ...start, fact: { what: 'event', event } }] as Timeline['steps'];
    expect(diagramOf({ steps }).lines.slice(2)).toEqual(['  Note over p0: 0us greeter-0 loses its data']);
  });

  test('has the eight busiest processes, and 60 rows', () => {
    const operations = [...indices(10), 9, 9, 8].map((issuer) => operationAt(0, issuer));
    const { lines, rows, leftOut } = diagramOf({ operations });
    expect(
      lines
        .join('\n')
        .match(/(?<=participant p)\d/g)
        ?.join(''),
    ).toBe('01234589');
    expect(rows).toBe(22);
    expect(leftOut).toBe(4);
    expect(lines.at(-1)).toBe('  Note over p0,p9: 4 more not shown');
    const many = diagramOf({ operations: indices(31).map((us) => operationAt(us)) });
    expect(many.rows).toBe(60);
    expect(many.leftOut).toBe(2);
  });
});

test.each([[[]], [['greeter-1', 'greeter-2']]])(
  'the beginning of a long run gives its whole diagram, for %j',
  (names) => {
    const { plan } = loadText(
      '{ system: greeters, nodes: 4, duration: 3m, workload: { greet: 50/s }, faults: { at: 1s, crash: greeter-3 } }',
    );
    const [whole, beginning] = [new TimelineWriter(0), new DiagramWriter(0, names)];
    const simulation = new Simulation(plan, { observer: new StepRecorder(whole, beginning) });
    simulation.runUntil(plan.durationUs);
    const select = (timeline: Timeline) => (names.length === 0 ? timeline : filterTimeline(timeline, new Set([1, 2])));
    expect(mermaidDiagram(select(beginning), simulation, beginning.laterRows)).toEqual(
      mermaidDiagram(select(whole), simulation),
    );
    expect(beginning.steps.length).toBeLessThan(whole.steps.length / 2);
  },
);

/** A line as Mermaid reads it. */
const decode = (line: string) =>
  line
    .replace(/(style|classDef).*:\S*#.*;/, (styled) => styled.slice(0, -1))
    .replace(/ as :?(no)?wrap:/, ' as ')
    .replace(/\$\$.*\$\$/, 'a formula')
    .replace(/#(\d+);/g, (_, code) => String.fromCharCode(code));

const LOSS = { us: 0, from: 0, to: 1, message: { kind: 'pull' }, reason: 'lost' };

test.each(['wrap:x', 'nowrap:x', 'long'.repeat(20)])('the name of the participant %s stays whole', (name) => {
  const { timeline, simulation } = playedBy(name, 'other');
  const { lines } = mermaidDiagram({ ...timeline, losses: [LOSS] }, simulation);
  expect(decode(lines[1])).toBe(`  participant p0 as ${name}`);
});

test.each(['lifestyle:2024#1.txt', 'classDef a:b:c;d', '$$x$$'])('the name of the file %s stays whole', (label) => {
  const { lines } = mermaidDiagram({ ...EMPTY, incidents: [{ us: 0, label }], operations: [operationAt(0)] }, ten);
  expect(decode(lines[2]).slice(-label.length)).toBe(label);
});

test('an operation that has not ended has a note, and is not called aborted', () => {
  const { timeline, simulation } = played(STUCK_LOOKUP, 2 * SECOND, 'chord');
  const notes = mermaidDiagram(timeline, simulation).lines.filter((line) => /Note.*(lookup|aborted)/.test(line));
  expect(notes).toEqual([expect.stringMatching(/lookup.*77/)]);
});
