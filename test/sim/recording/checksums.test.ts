import { expect, test } from 'vitest';
import { ChecksumRecorder } from '../../../sim/recording/checksums.ts';

const each = <T>(count: number, make: (number: number) => T) => Array.from({ length: count }, (_, i) => make(i + 1));

test('a trail keeps every second check when it is full', () => {
  const recorder = new ChecksumRecorder(4);
  const trails = each(9, (events) => {
    recorder.update({ events, fingerprint: `ffff00${events}` });
    return `${recorder.checksums.every}: ${recorder.checksums.checks.join(' ')}`;
  });
  expect(trails).toEqual([
    ...['1: 001', '1: 001 002', '1: 001 002 003'],
    ...['2: 002 004', '2: 002 004', '2: 002 004 006', '2: 002 004 006'],
    ...['4: 004 008', '4: 004 008'],
  ]);
});
