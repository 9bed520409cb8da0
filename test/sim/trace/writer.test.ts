import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { Simulation } from '../../../sim/index.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { createManifest, TraceWriter } from '../../../sim/trace/writer.ts';
import { effect } from '../../support/engine/effects.ts';
import { at, does, joins, MS, planFor, type RunSpec, UDP } from '../../support/engine/scripted-runs.ts';
import { alarm, ask, doing, echo, enter, remark, tell, tellGroup } from '../../support/engine/scripted-system.ts';
import { readTrace } from '../../support/sim/trace-reader.ts';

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
    // An operation of a process repeats all its effects.
    const short = (key: string, value: unknown) => (key === 'effects' && Array.isArray(value) ? undefined : value);
    const text = [...readTrace(lines)].flatMap((line) => {
      if (line.type !== 'event') return [stringify(line)];
      return [
        stringify({ ...line, follows: undefined }),
        ...line.follows.map((each) => `    ${stringify(each, short)}`),
      ];
    });
    await expect(`${text.join('\n')}\n`).toMatchFileSnapshot('./testdata/each-kind.txt');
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
