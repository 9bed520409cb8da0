import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { recordingText } from '../../../sim/recording/write.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { draft, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';
import { answerTo } from '../sessions.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, XDG_STATE_HOME: folder };
const read = await writeCourse(folder);

describe('a draft', () => {
  test.each([
    ['{ peers: [greeter-0, greeter-7], right: greeter-0 }', 'choices.peers.1'],
    ['[{ peer: greeter-7, because: It is far. }, { peer: greeter-0, right: true }]', 'choices.0.peer'],
  ])('with a stranger among the choices %s names the place', async (choices, path) => {
    const moments = `  - { bookmark: One, at: 1s, look: greeter-0, ask: Who?, choices: ${choices} }\n`;
    writeFiles(folder, { 'stranger.recording': draft('title: A', moments) });
    const { code, err } = await sim(['replay', 'stranger.recording', '--rewrite'], { env });
    expect([code, err]).toEqual([2, expect.stringContaining(`: moments.0.${path}: bookmark "One": no process has`)]);
  });

  test('with an exercise that cannot be run stays as it is', async () => {
    const text = draft('exercise: { task: Try., change: [{ key: config.patiense, values: [1ms, 1s] }] }');
    writeFiles(folder, { 'exercise.recording': text });
    expect(await answerTo('replay exercise.recording --rewrite', { env })).toMatchInlineSnapshot(`
      "! exercise.recording:4:43: lesson.exercise.change.0.key: found unknown key "patiense", expected one of: beat, patience, breaksAtBeat
      [exit 2]"
    `);
    expect(readFileSync(join(folder, 'exercise.recording'), 'utf8')).toBe(text);
  });

  test('of a changed run keeps the events of its bookmarks only as far as the run is the same', async () => {
    const second = read('lessons/second');
    const text = SCENARIO.replace('script: [', 'script: [{ at: 1700ms, greet: { node: greeter-1, target: 0 } }, ');
    writeFiles(folder, { 'moved.recording': recordingText({ ...second, scenario: { ...second.scenario, text } }) });
    await sim(['replay', 'moved.recording', '--rewrite'], { env });
    const { moments } = read('moved');
    expect(moments.map(({ us }) => us)).toEqual([1e6, 3e6]);
    expect(moments.map(({ event }, index) => Math.sign(event - second.moments[index].event))).toEqual([0, 1]);
  });
});
