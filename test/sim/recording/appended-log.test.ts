import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { LogAppender } from '../../../sim/recording/appended-log.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { RecordingTooLarge } from '../../../sim/recording/recording.ts';
import { MAX_RECORDING_BYTES } from '../../../sim/recording/size.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { fc, test as property } from '../../support/property.ts';

const endAt = (us: number, how = 'unfinished') => ({ event: us, us, how, fingerprint: 'a'.repeat(16) });
const START = {
  ...{ engine: '9.0.0', seed: null, overrides: [], moments: [] },
  scenario: { file: 'a.yaml', text: 'title: ñ\nappended:\n' },
  ended: endAt(0),
  trail: { every: 1, checks: [] },
};
const entryAt = (us: number) => ({ us, kind: 'invoke', process: 0, name: 'ñ', operation: { kind: 'a' } });
const TRAIL = { every: 2, checks: ['123', 'abc'] };
const SEGMENTS = [
  { live: [entryAt(1), entryAt(2)], ended: endAt(3) },
  { live: [], ended: endAt(4) },
  { live: [entryAt(5)], ended: endAt(6, 'complete'), trail: TRAIL },
];

function format(segments = SEGMENTS) {
  const appender = new LogAppender(START);
  return { head: appender.head, lines: segments.map((segment) => appender.formatSegment(segment)) };
}

const { head, lines } = format();
const read = (text: string) => readRecording(new TextEncoder().encode(text), 'a.recording');

test('the segments give one recording, which is YAML, and can be written in one piece', () => {
  const text = head + lines.join('');
  const whole = { ...START, live: [1, 2, 5].map(entryAt), ended: endAt(6, 'complete'), trail: TRAIL };
  expect(read(text)).toEqual(whole);
  expect(read(text.replaceAll('\n', '\r\n'))).toEqual(whole);
  expect(read(`${text}\n\n`)).toEqual(whole);
  expect(read(recordingText(read(text)))).toEqual(whole);
  expect(parse(text).appended).toHaveLength(3);
});

test('a segment has only what is new of the results and violations, and a killed log has them all', () => {
  const first = { results: 'b'.repeat(16), fields: { 'get.ok': 'value' }, violations: { safe: null }, trail: TRAIL };
  const second = { ...first, results: 'c'.repeat(16) };
  const file = format([first, second, second].map((observed, us) => ({ live: [], ended: { ...endAt(us), observed } })));
  expect(file.lines[1]).not.toContain('get.ok');
  expect(read(file.head + file.lines.join('')).ended.observed).toEqual({ ...second, trail: START.trail });
});

property.prop([fc.nat(lines.length - 1), fc.nat()])(
  'a file that ends within a line has the lines before',
  (torn, at) => {
    const text = head + lines.slice(0, torn).join('') + lines[torn].slice(0, at % (lines[torn].length - 1));
    const before = SEGMENTS.slice(0, torn);
    expect(read(text)).toMatchObject({
      live: before.flatMap(({ live }) => live),
      ended: (before.at(-1) ?? START).ended,
    });
  },
);

test.each([
  ['a missing line', [lines[0], lines[2]]],
  ['a torn line in the middle', [lines[0], `${lines[1].slice(0, 50)}\n`, lines[2]]],
  ['a changed last line', [lines[0], lines[1].replace('unfinished', 'complete')]],
])('%s is refused', (_, damaged) => {
  expect(() => read(head + damaged.join(''))).toThrow('the recording is damaged');
});

test('segments that are out of order are refused', () => {
  expect(() => read(head + format(SEGMENTS.toReversed()).lines.join(''))).toThrow(
    'expected a log that Peerscope wrote',
  );
});

test('the file ends before it is larger than its reader allows', () => {
  const appender = new LogAppender(START);
  // Reaching the limit by segments would take many seconds.
  appender.fileBytes = MAX_RECORDING_BYTES - lines[0].length;
  expect(appender.formatSegment(SEGMENTS[0])).toBe(lines[0]);
  expect(() => appender.formatSegment(SEGMENTS[1])).toThrow(RecordingTooLarge);
});
