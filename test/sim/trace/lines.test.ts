import { describe, expect, test } from 'vitest';
import { planOf } from '../../../sim/index.ts';
import type { Consequence } from '../../../sim/trace/lines.ts';
import { planFor, S } from '../../support/engine/scripted-runs.ts';
import { readTrace, TraceError, TraceValidator } from '../../support/sim/trace-reader.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { runWithTrace } from './traced.ts';

describe('the reader', () => {
  const [manifest] = runWithTrace(planFor({})).lines;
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

  test.each([[null], ['ping'], [{}], [{ kind: 5 }]])('takes %j for no message', (message) => {
    expect(problemIn(event({ message }))).toBe('line 2: message: expected an object with a kind');
  });

  const counting = (count: number) =>
    end({ counts: { events: {}, effects: {}, drops: { lost: count }, verdicts: {} } });
  const misfit = (process: number) => `line 2: the data that process ${process} saves does not fit its previous data`;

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

describe('the validator', () => {
  const { lines } = runWithTrace(
    planOf(greeters, {
      nodes: 2,
      durationUs: 3 * S,
      workload: [{ operation: 'greet', arrivals: { kind: 'rate', perSecond: 2 } }],
    }),
  );
  const check = (changed: readonly string[]) => {
    for (const _ of readTrace(changed)) {
      // Reading is checking.
    }
  };
  /** The trace with one line changed; the line is 1-based, negative from the end. */
  const changing = (line: number, change: (data: Record<string, unknown>) => unknown) => {
    const index = line > 0 ? line - 1 : lines.length + line;
    return lines.map((text, at) => (at === index ? JSON.stringify(change(JSON.parse(text))) : text));
  };
  const eventWith = (what: string) => 1 + lines.findIndex((line) => line.includes(`"what":"${what}"`));

  const wrong: readonly (readonly [string, () => readonly string[], RegExp])[] = [
    ['no manifest', () => lines.slice(1), /^line 1: a trace begins with its manifest$/],
    ['two manifests', () => [lines[0], ...lines], /^line 2: a second manifest$/],
    [
      'another format',
      () => changing(1, (line) => ({ ...line, format: 1 })),
      /^line 1: format: this reader knows format 2 only$/,
    ],
    ['a broken line', () => [...lines.slice(0, 4), '{"type":', ...lines.slice(5)], /^line 5: not JSON$/],
    [
      'an unknown key',
      () => changing(3, (line) => ({ ...line, colour: 'red' })),
      /^line 3: Unrecognized key: "colour"$/,
    ],
    ['a missing event', () => lines.filter((_, index) => index !== 5), /^line 6: expected event 5, found event 6$/],
    [
      'time that goes back',
      () => changing(-2, (line) => ({ ...line, us: 1, bornUs: 0 })),
      /: time goes back, from \d+ us to 1 us$/,
    ],
    [
      'a cause that does not exist',
      () => changing(-2, (line) => ({ ...line, cause: 987_654 })),
      /: the cause 987654 is not an earlier event$/,
    ],
    [
      'an effect before its cause',
      () => changing(-2, (line) => ({ ...line, bornUs: 0 })),
      /: it was scheduled before its cause$/,
    ],
    [
      'an event scheduled after it happened',
      () => changing(-2, (line) => ({ ...line, cause: -1, bornUs: 9_999_999 })),
      /: it was scheduled after it happened$/,
    ],
    [
      'a sequence number used twice',
      () => changing(-2, (line) => ({ ...line, seq: JSON.parse(lines[6]).seq })),
      /: a second event with the sequence number \d+$/,
    ],
    [
      'a second verdict',
      () =>
        changing(eventWith('verdict'), (line) => {
          const follows = line.follows as Consequence[];
          return { ...line, follows: [...follows, follows.find(({ what }) => what === 'verdict')] };
        }),
      /: operation 0 ends twice$/,
    ],
    [
      'an unknown effect',
      () => changing(2, (line) => ({ ...line, follows: [{ what: 'explode' }] })),
      /^line 2: follows\.0\.what: /,
    ],
    [
      'a wrong number of events',
      () => changing(-1, (line) => ({ ...line, events: 3 })),
      /: the end counts 3 events, there are \d+$/,
    ],
    [
      'wrong counts',
      () => changing(-1, (line) => ({ ...line, counts: { ...(line.counts as object), verdicts: { correct: 99 } } })),
      /: the end's counts of verdicts should be \{"correct":\d+\}$/,
    ],
    ['no end', () => lines.slice(0, -1), /: the trace has no end: its run was interrupted$/],
    ['something after the end', () => [...lines, lines[1]], /: there is a line after the end$/],
    ['nothing at all', () => [], /^line 1: the trace has no end/],
  ];
  test.each(wrong)('finds %s', (_what, make, message) => {
    expect(() => check(make())).toThrow(message);
    expect(() => check(make())).toThrow(TraceError);
  });

  test('reports the line of an error, and returns lines one by one', () => {
    const validator = new TraceValidator();
    expect(validator.check(lines[0]).type).toBe('trace');
    expect(validator.check(lines[1]).type).toBe('event');
    try {
      validator.check('[]');
      expect.unreachable();
    } catch (error) {
      expect((error as TraceError).line).toBe(3);
    }
  });
});
