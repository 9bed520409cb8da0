import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { keepApart, placeMarks } from '../../../../../extensions/web/browser/components/timeline-layout.ts';

const crash = (us: number, target: string) => ({ us, kind: 'fault', action: 'crash', target, text: `crash ${target}` });
const partition = { us: 500, kind: 'fault', action: 'partition', text: 'partition east-1, east-2 from rest for 20s' };
const bookmark = (us: number) => ({ us, kind: 'bookmark', text: 'Predict' });

test.each([
  [[crash(100, 'commission1-1'), partition], 'crash commission1-1; partition'],
  [[crash(100, 'n1'), crash(140, 'n2'), crash(180, 'n3')], 'n1; n2; n3'],
  [[crash(420, 'commission1-1'), partition], 'crash; partition'],
  [[crash(490, 'n1'), partition], '2 faults'],
  [[crash(490, 'n1'), crash(495, 'n2')], 'crash n1, crash n2'],
  [[100, 110, 300, 310, 500].map((us) => ({ ...crash(us, 'n1'), isChurn: true })), 'churn'],
  [[bookmark(499), partition], 'partition'],
])('faults are named as fully as the room allows: $1', (markers, labels) => {
  const marks = placeMarks(markers, 1000, 1000);
  expect(marks.flatMap(({ label }) => label?.text ?? []).join('; ')).toBe(labels);
});

test('a bookmark stands at its time, however many faults there are', async () => {
  const crashes = Array.from({ length: 200 }, (_, index) => crash(5 * index, 'n1'));
  await fc.assert(
    fc.property(fc.nat(1000), fc.integer({ min: 300, max: 1500 }), (us, width) => {
      const marks = placeMarks([...crashes, bookmark(us)], 1000, width);
      expect(marks.find(({ markers }) => markers[0].kind === 'bookmark')?.x).toBeCloseTo((us * width) / 1000);
    }),
  );
});

test('bookmarks that would cover each other stand side by side, and a fault above them at its time', () => {
  const marks = placeMarks([...[498, 499, 501].map(bookmark), partition], 1000, 1000);
  expect(marks.map(({ x, isRaised }) => (isRaised ? `above ${x}` : x))).toEqual([498, 'above 500', 522, 546]);
});

test('each bookmark has its own target on the track, and neither hides nor moves a fault', async () => {
  const times = fc.array(fc.nat(1000), { maxLength: 6 });
  await fc.assert(
    fc.property(times, times, fc.integer({ min: 300, max: 1500 }), (noted, crashed, width) => {
      const [bookmarks, faults] = [noted.map(bookmark), crashed.map((us) => crash(us, 'n1'))];
      const marks = placeMarks([...bookmarks, ...faults], 1000, width);
      for (const each of bookmarks) expect(marks.find(({ markers }) => markers[0] === each)?.markers).toHaveLength(1);
      for (const each of faults) expect(marks.flatMap(({ markers }) => markers)).toContain(each);
      for (const row of [marks.filter(({ isRaised }) => isRaised), marks.filter(({ isRaised }) => !isRaised)])
        for (const [index, { x, markers }] of row.entries()) {
          expect(x).toBeGreaterThanOrEqual(index === 0 ? 0 : row[index - 1].x + 23.99);
          expect(x).toBeLessThanOrEqual(width + 0.01);
          if (markers[0].kind === 'fault') expect(x).toBeCloseTo((markers[0].us * width) / 1000);
        }
    }),
  );
});

test.each([
  ['the first wrong result, and not a missing one just before it', '10? 15 20 40?', '15 40?'],
  ['a missing result that is far enough', '5? 15 20', '5? 15'],
  ['the first missing result, if none is wrong', '10? 15? 20?', '10? 20?'],
])('of failures that would overlap, it keeps %s', (_, given, kept) => {
  const failures = given
    .split(' ')
    .map((text) => ({ text, us: Number.parseInt(text, 10), isMissing: text.endsWith('?') }));
  expect(
    keepApart(failures, 10)
      .map(({ text }) => text)
      .join(' '),
  ).toBe(kept);
});
