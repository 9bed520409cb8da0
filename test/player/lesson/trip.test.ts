import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadRun } from '../../../extensions/web/browser/worker/load.ts';
import { createSession } from '../../../extensions/web/browser/worker/session.ts';
import { runData } from '../../../extensions/web/page/html.ts';
import { systems } from '../../../protocols/registry.ts';
import { COURSE, fileOf } from '../../support/sim/course.ts';
import { TestClock } from '../../support/ui/clock.ts';

test('the trip to a question does not present the finger table whose entry it asks for', () => {
  const run = runData({ file: 'a', text: '' }, { recording: readFileSync(fileOf(COURSE[0]), 'utf8') });
  const clock = new TestClock();
  const session = createSession(loadRun(run, systems), run, null, clock, expect.unreachable);
  const frames = new Set();
  clock.pass(500);
  session.subscribe(() => frames.add(JSON.stringify(session.getSnapshot().view.scene)));
  session.act({ kind: 'lesson', step: { kind: 'choose', text: 'None of them' } });
  session.act({ kind: 'lesson', step: { kind: 'next' } });
  clock.passUntil(() => session.getSnapshot().lesson.from === null);
  const withTable = [...frames].filter((frame) => frame.includes('table of 3'));
  expect([...new Set(withTable.map((frame) => frame.includes('"?"')))]).toEqual([true]);
});
