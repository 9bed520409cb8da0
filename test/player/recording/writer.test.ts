/** When a recording is written: every two seconds, and at once after the user did something. */
import { describe, expect, it, test } from 'vitest';
import { RecordingWriter } from '../../../player/recording/writer.ts';
import type { Cue } from '../../../sim/recording/recorder.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { originOf } from '../../support/sim/recordings.ts';
import { diskWith } from '../../support/ui/memory-disk.ts';
import { BEATS, loaded } from '../open.ts';
import { crashAt, stopAt } from '../recorded.ts';

const remarkAt = (event: number, title: string): Cue => ({ event, us: 0, remark: { title } });

function writerOf() {
  const written: string[] = [];
  const disk = { isFull: false };
  const write = ({ ended, moments }: Recording) => {
    if (disk.isFull) throw new Error('the disk is full');
    written.push(`${ended.event} with ${moments.length}`);
  };
  const options = { plan: loaded(BEATS).plan, origin: originOf(BEATS), path: 'a.recording', target: { write } };
  return { writer: new RecordingWriter(options, 0), written, disk };
}

test('it waits two seconds, unless the user did something', () => {
  const { writer, written } = writerOf();
  expect(written).toEqual(['3 with 0']);
  expect(writer.dueInMs(0)).toBeNull();
  writer.setTarget([], 100);
  writer.work(() => false);
  expect(writer.isBehind).toBe(false);
  expect(writer.dueInMs(500)).toBe(1_500);
  expect(writer.dueInMs(3_000)).toBe(1);
  writer.writeIfDue(1_999);
  expect(written).toHaveLength(1);
  writer.writeIfDue(2_000);
  expect(written.at(-1)).toBe('100 with 0');
  expect(writer.dueInMs(2_000)).toBeNull();

  const remark = remarkAt(110, 'Here');
  writer.setTarget([remark], 120);
  expect(writer.dueInMs(2_001)).toBe(1_999);
  writer.work(() => false);
  expect(writer.dueInMs(2_001)).toBe(1);
  writer.writeIfDue(2_001);
  expect(written.at(-1)).toBe('120 with 1');

  // The same again is nothing new; another event is, but no hurry.
  writer.setTarget([remark], 120);
  expect(writer.dueInMs(2_002)).toBeNull();
  writer.setTarget([remark], 121);
  writer.work(() => false);
  expect(writer.dueInMs(2_002)).toBe(1_999);
});

test('another remark in the same place is something new, and so is one less', () => {
  const { writer, written } = writerOf();
  const steps = [[remarkAt(10, 'a')], [remarkAt(10, 'b')], [remarkAt(10, 'b'), remarkAt(12, 'c')], [remarkAt(10, 'b')]];
  for (const cues of steps) {
    writer.setTarget(cues, 20);
    writer.work(() => false);
    writer.writeIfDue(1);
  }
  expect(written).toEqual(['3 with 0', '20 with 1', '20 with 1', '20 with 2', '20 with 1']);
});

test('after a failure it says why, tries again, and says that all is well', () => {
  const { writer, written, disk } = writerOf();
  disk.isFull = true;
  writer.setTarget([], 50);
  writer.work(() => false);
  writer.writeIfDue(2_000);
  expect(writer.problem).toBe('the disk is full');
  expect(writer.dueInMs(2_100)).toBe(1_900);
  disk.isFull = false;
  writer.writeIfDue(4_000);
  expect(writer.problem).toBeNull();
  expect(written.at(-1)).toBe('50 with 0');
  expect(writer.dueInMs(4_000)).toBeNull();
  expect(writer.finish([], { event: 60, us: 0 }, 'stopped').ended).toMatchObject({ event: 60, how: 'stopped' });
  expect(written.at(-1)).toBe('60 with 0');
});

const never = () => false;
/** The time is up after this many looks at the clock. */
const afterLooks = (count: number) => {
  let left = count;
  return () => left-- <= 0;
};

describe('the writer', () => {
  function writing() {
    const { plan, scenario } = loaded(BEATS);
    const written: string[] = [];
    const write = ({ ended, moments }: Recording) => written.push(`${ended.event} with ${moments.length}`);
    const options = { plan, origin: diskWith({ scenario }).origin, path: 'a', target: { write } };
    return { writer: new RecordingWriter(options, 100), written };
  }

  it('writes what it has while it is behind, and the rest of a change as soon as it can', () => {
    const { writer, written } = writing();
    writer.setTarget([crashAt(300, 0, 'greeter-0')], 300);
    writer.work(afterLooks(2));
    writer.writeIfDue(2_099);
    writer.writeIfDue(2_100);
    expect(written).toEqual(['3 with 0', '131 with 0']);
    expect(writer.dueInMs(2_100)).toBe(2_000);
    writer.work(never);
    writer.writeIfDue(2_101);
    writer.writeIfDue(9_000);
    expect(written.slice(2)).toEqual(['300 with 1']);
  });

  it('keeps the file while it plays another line from the start', () => {
    const { writer, written } = writing();
    writer.setTarget([], 300);
    writer.work(never);
    writer.setTarget([crashAt(5, 0, 'greeter-0')], 300);
    writer.work(afterLooks(1));
    writer.writeIfDue(9_000);
    expect(written).toEqual(['3 with 0']);
    expect(writer.dueInMs(9_000)).toBeNull();
    writer.work(never);
    expect(writer.dueInMs(0)).toBe(1);
  });

  const [crash, stop] = [crashAt(6, 0, 'greeter-0'), stopAt(6, 0, { title: 'A' })];

  it.each<[string, Cue, Cue, number | null]>([
    ['the same change', crash, { ...crash }, null],
    ['another change', crash, crashAt(6, 0, 'greeter-1'), 1],
    ['a change at another event', crash, { ...crash, event: 7 }, 1],
    ['a bookmark for a change', crash, stop, 1],
    ['a change for a bookmark', stop, crash, 1],
    ['a bookmark at another time', stop, { ...stop, us: 1_000_001 }, 1],
  ])('compares cues: %s', (_, before, after, dueInMs) => {
    const { writer } = writing();
    const due = [before, after].map((cue) => {
      writer.writeIfDue(200);
      writer.setTarget([cue], 20);
      writer.work(never);
      return writer.dueInMs(200);
    });
    expect(due).toEqual([1, dueInMs]);
  });
});
