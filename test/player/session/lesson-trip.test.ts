import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readRecording } from '../../../sim/recording/read.ts';
import { COURSE, fileOf } from '../../support/sim/course.ts';
import { openLesson } from '../../support/ui/toy.ts';

test('the trip to a question does not present the finger table whose entry it asks for', () => {
  const { session, clock } = openLesson(readRecording(readFileSync(fileOf(COURSE[0])), 'a.recording'));
  const frames = new Set();
  session.subscribe(() => frames.add(JSON.stringify(session.getSnapshot().view.scene)));
  session.act({ kind: 'lesson', step: { kind: 'choose', text: 'None of them' } });
  session.act({ kind: 'lesson', step: { kind: 'next' } });
  clock.passUntil(() => session.getSnapshot().lesson.from === null);
  const withTable = [...frames].filter((frame) => frame.includes('table of 3'));
  expect([...new Set(withTable.map((frame) => frame.includes('"?"')))]).toEqual([true]);
});
