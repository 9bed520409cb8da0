/** Traces at the limits of their format: what the writer writes for each effect, and what the reader refuses. */
import { describe, expect, test } from 'vitest';
import { indices } from '../../sim/base/collections.ts';
import { Simulation } from '../../sim/index.ts';
import { StepRecorder } from '../../sim/steps/recorder.ts';
import { applyPatch, createPatch } from '../../sim/trace/patch.ts';
import { createManifest, TraceWriter } from '../../sim/trace/writer.ts';
import { effect } from '../support/engine/effects.ts';
import { at, does, joins, MS, planFor, type Story, UDP } from '../support/engine/scripted-runs.ts';
import { alarm, ask, doing, echo, enter, remark, tell, tellGroup } from '../support/engine/scripted-system.ts';
import { readTrace, TraceValidator } from '../support/sim/trace-reader.ts';

function traced(story: Story): readonly string[] {
  const plan = planFor(story);
  const lines: string[] = [];
  const manifest = createManifest({ plan, file: 'a.yaml', text: '', overrides: [], engine: '1.0.0' });
  const writer = new TraceWriter(manifest, (line) => lines.push(line));
  const run = new Simulation(plan, { observer: new StepRecorder(writer) });
  run.runUntil(Infinity);
  writer.end(run);
  return lines;
}

describe('the writer', () => {
  test('writes each kind of input, effect and result, and the reader accepts them', async () => {
    const subject = { kind: 'property', name: 'all are up' } as const;
    const { stringify } = JSON;
    const lines = traced({
      network: { requests: UDP },
      settings: { perHost: 2 },
      expect: [{ text: '', place: null, subject, requirement: { kind: 'never' } }],
      system: { judge: { verdict: () => ({ verdict: 'wrong', why: 'it is odd', measures: { hops: 2 } }) } },
      actions: [
        does(1, 0, enter('room'), tellGroup('room', 1), effect('leaveGroup', { name: 'room' }), tell(-1, 2)),
        does(2, 0, ask(1, echo(3)), ask(9, echo(4)), alarm(1, MS), effect('cancelTimer', { name: 'bell', target: 2 })),
        at(4, 'pause', { nodes: 'p1', for: '1ms' }),
        does(4, 0, tell(1, 5), remark(6)),
        { ...doing(6 * MS, 1, []), label: 'wait' },
        does(7, 0, tell(1, 7)),
        at(7, 'crashHost', { nodes: 'p0', restart: '1ms' }),
        at(9, 'leave', 'p1'),
        joins(10),
        does(11, 0, alarm(1, -1)),
      ],
    });
    // An operation of a puppet repeats all its effects.
    const short = (key: string, value: unknown) => (key === 'effects' && Array.isArray(value) ? undefined : value);
    const text = [...readTrace(lines)].flatMap((line) => {
      if (line.type !== 'event') return [stringify(line)];
      return [
        stringify({ ...line, follows: undefined }),
        ...line.follows.map((each) => `    ${stringify(each, short)}`),
      ];
    });
    await expect(`${text.join('\n')}\n`).toMatchFileSnapshot('./each-kind.txt');
  });

  test('leaves out a tag of more than 100 parts', () => {
    const isWritten = (tag: unknown) => {
      const [, , , line] = traced({ actions: [does(1, 0, { ...ask(1, echo(1)), tag: tag as never })] });
      return 'tag' in JSON.parse(line).follows[1];
    };
    const tags = [null, 'a'.repeat(200), indices(99), indices(100), { inner: indices(99) }];
    expect(tags.map(isWritten)).toEqual([true, true, true, false, false]);
  });
});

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

describe('a patch', () => {
  test.each([
    [[1], [2], 'replace /0'],
    [[1, 1], [2, 2], 'replace '],
    [[1, 1, 1, 1], [2, 2, 1, 1], 'replace /0, replace /1'],
    [[1, 1, 1], [2, 2, 1], 'replace '],
    [[1, 1, 1, 1, 1, 1], [1, 1, 1, 1], 'remove /5, remove /4'],
    [[1, 1, 1, 1, 1, 1], [2, 1, 1, 1], 'replace '],
    [[1, 1, 1], [2, 1], 'replace '],
    [[1], [], 'remove /0'],
    [[1], { 0: 1 }, 'replace '],
  ])('from %j to %j copies the list if more than one item and more than half have changed', (before, after, text) => {
    const patch = createPatch(before, after);
    expect(patch.map(({ op, path }) => `${op} ${path}`).join(', ')).toBe(text);
    expect(applyPatch(before, patch)).toEqual(after);
  });

  test.each([
    ['add', '/0', [1], [9, 1]],
    ['add', '/1', [1], [1, 9]],
    ['add', '/0/-', [[1]], [[1, 9]]],
    ['remove', '/0/0', [[1]], [[]]],
    ['remove', '/a/b', { a: { b: 1 } }, { a: {} }],
    ['add', '/~01', {}, { '~1': 9 }],
  ] as const)('can %s at %s', (op, path, before, after) => {
    expect(applyPatch(before, [{ op, path, value: 9 }])).toStrictEqual(after);
  });

  test.each([
    ['add', '/a/b', {}],
    ['add', '/-/0', [[1]]],
    ['add', '/1/0', [[1]]],
    ['add', '/-1', [1]],
    ['add', '/0.5', [1]],
    ['remove', '/1', [1]],
    ['remove', '/-', [1]],
    ['replace', '/1', [1]],
  ] as const)('cannot %s at %s of %j', (op, path, value) => {
    expect(() => applyPatch(value, [{ op, path, value: 9 }])).toThrow(`there is nothing to ${op} at ${path}`);
  });

  test('cannot remove the whole value', () => {
    expect(() => applyPatch({}, [{ op: 'remove', path: '' }])).toThrow('the whole value cannot be removed');
  });
});
