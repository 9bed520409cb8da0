import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ownFolder } from '../../../../extensions/web/cli/own-folder.ts';
import { followLinks, pagePath, runPath } from '../../../../extensions/web/cli/own-pages.ts';
import { ownRuns } from '../../../../extensions/web/cli/own-runs.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { draft, SCENARIO, writeCourse } from '../../../support/cli/small-course.ts';
import { systems } from '../../../support/systems/greeters.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, PEERSCOPE_COMMAND: 'ps' };
const read = await writeCourse(folder, { 'lessons/plain': draft('title: No stops', '  []\n') });

describe("a user's folder", () => {
  test('has a page for each run without a mistake, and the files that its pages lead to', () => {
    const [first, second, extra] = ['first', 'second', 'extra'].map((name) => read(`lessons/${name}`));
    writeFiles(join(folder, 'mine'), {
      'README.md': `[top](#top) [bad](bad.yaml) [study](study.yaml) [lonely](lonely.recording) [odd](100%.txt) [in](in/a.md)

<a href="none.md">none</a> <a href="it's.txt?a#b">it</a> <!-- <a href="secret.md"> -->`,
      'in/a.md': '[root](/data.yaml) [far](//example.org/a)',
      'in/first.recording': recordingText(first),
      'in/second.recording': recordingText(extra),
      'lonely.recording': recordingText(second),
      'old.recording': recordingText({
        ...extra,
        scenario: { file: 'a.yaml', text: 'system: greeters\nduration: soon\n' },
      }),
      'other.recording': 'no recording',
      'bad.yaml': 'system: greeters\nduration: soon\n',
      'study.yaml': 'study: Why?',
      'data.yaml': SCENARIO.replace('{ latency: 10ms }', '{ matrix: { file: in/delays.csv, unit: ms } }'),
      'far.yaml': SCENARIO.replace('{ latency: 10ms }', '{ matrix: { file: /in/delays.csv } }'),
      'in/delays.csv': '0,10\n10,0\n',
      '100%.txt': '',
      "it's.txt": '',
      'secret.md': '',
    });
    const reading = { folder: ownFolder('mine', env), env, errors: [] };
    const runs = ownRuns(reading, systems);
    const { pages, files } = followLinks('README.md', reading, (name) => runs.has(name));
    const texts = [
      ...runs.keys(),
      '',
      ...files.keys(),
      '',
      ...[...pages.values()].map(({ html }) => html),
      ...reading.errors,
    ];
    expect(texts.join('\n')).toMatchInlineSnapshot(`
      "data.yaml
      in/first.recording
      in/second.recording
      lonely.recording

      study.yaml
      100%.txt
      it's.txt

      <p><a href="#top">top</a> bad <a href="files/study.yaml">study</a> <a href="lessons/lonely.html">lonely</a> <a href="files/100%25.txt">odd</a> <a href="pages/in/a.html">in</a></p>
      <p><a>none</a> <a href="files/it%27s.txt?a#b">it</a> </p>

      <p><a href="../../scenarios/data.html">root</a> <a href="//example.org/a">far</a></p>

      mine/bad.yaml:2:11: duration: found "soon", expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m
          duration: soon
                    ^
      mine/far.yaml:7:28: /in/delays.csv: expected a file in this folder that is not hidden
      mine/lonely.recording:14:11: lesson.next.name: there is no extra.recording beside this lesson
      mine/old.recording:32:1: the scenario in it cannot be read
      scenario:2:11: duration: found "soon", expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m
          duration: soon
                    ^
      mine/other.recording: not a recording of Peerscope: expected the first line to be "peerscope-recording: 1"
      mine/README.md:3:10: none.md: expected a file in this folder that is not hidden"
    `);
    expect(runs.get('data.yaml')?.run.scenario.text).toContain('10,0');
  });
});

test('each file of a folder has its own place', () => {
  expect([...['a.yaml', 'a.yml', 'a.recording'].map(runPath), ...['Readme.md', 'a/README.md'].map(pagePath)]).toEqual([
    'scenarios/a.html',
    'scenarios/a.yml.html',
    'lessons/a.html',
    'index.html',
    'pages/a/README.html',
  ]);
});

test('a linked file is published although another one has a mistake, or it has one in a link', () => {
  writeFiles(join(folder, 'mine'), {
    'README.md': '[none](none.md) [self](README.md) [study](study.yaml) [run](good.yaml) [data](data.txt)',
    'bad.yaml': 'system: greeters\nduration: soon\n',
    'good.yaml': SCENARIO,
    'study.yaml': 'study: Why?',
    'data.txt': 'numbers',
  });
  const reading = { folder: ownFolder('mine', env), env, errors: [] };
  const runs = ownRuns(reading, systems);
  const { pages, files } = followLinks('README.md', reading, (name) => runs.has(name));
  expect(pages.get('README.md')?.html.match(/(?<=href=")[^"]*/g)).toEqual([
    'index.html',
    'files/study.yaml',
    'scenarios/good.html',
    'files/data.txt',
  ]);
  expect([...files].map(([name, bytes]) => `${name}: ${bytes}`)).toEqual([
    'study.yaml: study: Why?',
    'data.txt: numbers',
  ]);
  expect(followLinks(undefined, reading, () => false).reached.size).toBe(0);
});
