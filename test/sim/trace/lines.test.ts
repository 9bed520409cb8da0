import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { createManifest, TraceWriter } from '../../../sim/trace/writer.ts';
import { planFor, type RunSpec } from '../../support/engine/scripted-runs.ts';
import { TraceValidator } from '../../support/sim/trace-reader.ts';

function traced(spec: RunSpec): readonly string[] {
  const plan = planFor(spec);
  const lines: string[] = [];
  const manifest = createManifest({ plan, file: 'a.yaml', text: '', overrides: [], engine: '1.0.0' });
  const writer = new TraceWriter(manifest, (line) => lines.push(line));
  const run = new Simulation(plan, { observer: new StepRecorder(writer) });
  run.runUntil(Infinity);
  writer.end(run);
  return lines;
}

describe('the reader', () => {
  const [manifest] = traced({});
  const event = (changes: object = {}) => ({
    ...{ type: 'event', n: 1, us: 0, kind: 'timer', seq: 0, cause: -1, bornUs: 0, follows: [] },
    ...changes,
  });
  const end = (changes: object = {}) => ({
    ...{ type: 'end', us: 0, complete: true, events: 0, fingerprint: '0'.repeat(16) },
    ...{ counts: { events: {}, effects: {}, drops: {}, verdicts: {} } },
    ...changes,
  });
  const following = (...follows: readonly object[]) => event({ follows });
  const verdict = { what: 'verdict', id: 0, status: 'aborted', verdict: 'aborted', startUs: 0 };
  const save = (op: string, path: string, more = {}) => ({ what: 'save', patch: [{ op, path, value: {} }], ...more });

  function problemIn(...lines: readonly unknown[]): string | null {
    const validator = new TraceValidator();
    try {
      for (const line of [manifest, ...lines.map((each) => JSON.stringify(each))]) validator.check(line);
      return null;
    } catch (error) {
      return (error as Error).message;
    }
  }

  test.each<[string, number, (number: number) => object]>([
    ['n', 1, (n) => event({ n })],
    ['bornUs', 0, (bornUs) => event({ bornUs })],
    ['seq', -1, (seq) => event({ seq })],
    ['process', 0, (process) => event({ process })],
    ['follows.0.id', 0, (id) => following({ ...verdict, id })],
    ['follows.0.changed', 0, (changed) => following({ what: 'action', label: '', changed })],
    ['events', 0, (events) => end({ events })],
  ])('takes %s from %d on', (key, least, lineWith) => {
    expect(problemIn(lineWith(least))).toBeNull();
    expect(problemIn(lineWith(least - 1))).toBe(`line 2: ${key}: Too small: expected number to be >=${least}`);
  });

  test.each([[null], ['ping'], [{}], [{ kind: 5 }]])('takes %j for no message', (message) => {
    expect(problemIn(event({ message }))).toBe('line 2: message: expected an object with a kind');
  });

  const counting = (count: number) =>
    end({ counts: { events: {}, effects: {}, drops: { lost: count }, verdicts: {} } });
  const misfit = (process: number) =>
    `line 2: the data that process ${process} saves does not fit its previous data: there is nothing to add at /a`;

  test.each<[string | null, readonly object[]]>([
    ["line 2: the end's counts of drops should be {}", [counting(0)]],
    ['line 2: counts.drops.lost: Too small: expected number to be >=0', [counting(-1)]],
    ['line 3: the end is earlier than the last event', [event({ us: 1 }), end()]],
    ['line 2: the cause 0 is not an earlier event', [event({ cause: 0 })]],
    ['line 3: a second event with the sequence number 0', [event(), event({ n: 2 })]],
    [null, [event({ seq: -1 }), event({ n: 2, seq: -1 })]],
    [null, [event(), event({ n: 2, seq: 1, cause: 0 })]],
    [misfit(-1), [following(save('add', '/a'))]],
    [misfit(3), [event({ process: 3, follows: [save('add', '/a')] })]],
    [misfit(4), [event({ process: 3, follows: [save('replace', ''), save('add', '/a', { process: 4 })] })]],
    [null, [event({ process: 3, follows: [save('replace', ''), save('add', '/a')] })]],
  ])('%#: says %s', (problem, lines) => {
    expect(problemIn(...lines)).toBe(problem);
  });

  test('takes counts in any order, and an end at the time of the last event', () => {
    const counts = { events: { timer: 1, held: 1 }, effects: {}, drops: {}, verdicts: {} };
    expect(problemIn(event(), event({ n: 2, seq: 1, kind: 'held' }), end({ events: 2, counts }))).toBeNull();
  });
});
