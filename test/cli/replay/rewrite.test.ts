import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { CRASH, draft, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';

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
    expect(code).toBe(2);
    expect(err).toContain(`: moments.0.${path}: bookmark "One": no process has`);
  });

  const exercise = (keys: string, scenario?: string) => draft(`exercise: { task: Try., ${keys} }`, undefined, scenario);
  const NODES = 'change: [{ key: nodes, values: [2, 3] }]';

  const step = (keys: string) => draft('title: A', `  - bookmark: Two\n    at: 2s\n    ${keys}\n`);
  const below = (entry: string) => draft('title: A', `  - { bookmark: One, at: 3s }\n  - ${entry}\n`);
  writeFiles(folder, { 'greeter.ts': 'const patience = 1;\n' });

  test.each([
    [below('{ bookmark: Two, at: 1s }'), '1s', 'the one above is at 3s'],
    [below('{ bookmark: Two, at: 0s }'), '0s', 'the one above is at 3s'],
    [below(CRASH), '2s', 'the one above is at 3s'],
    [below('{ bookmark: Two, us: 5000000 }'), '5000000', 'the run ends at 4s'],
    [below('{ bookmark: Two, event: 4 }'), '4', 'expected a time'],
    [step('sequence: { processes: [greeter-0, bob] }'), 'bob', 'expected one of: greeter-0, greeter-1'],
    [step('sequence: { messages: [helo] }'), 'helo', 'sequence.messages.0: expected one of'],
    [step('sequence: { from: 3s }'), '3s', 'before the diagram ends, 2s'],
    [step('sequence: { from: soon }'), 'soon', 'expected a time'],
    [step('compare: { set: [config.patiense=1s] }'), '[config', 'patience'],
    [step('compare: { set: [fixed] }'), 'fixed', 'expected key=value'],
    [step('compare: { set: [nodes=3], at: 5s }'), '5s', 'the end of the run, 4s'],
    [step('code: { file: none.ts, diff: + a }'), 'none.ts', 'cannot read none.ts'],
    [
      step('code:\n      file: greeter.ts\n      diff: |\n        - patience = 1;\n        + patience = 2;'),
      '+ patience = 2',
      'this line is not in greeter.ts',
    ],
    [draft('title: A', '  - { bookmark: Two, at: 2s, look: greeter-7 }\n'), 'greeter-7 }', 'moments.0.look'],
    [exercise('change: [{ key: config.patiense, values: [1ms, 1s] }]'), 'config.patiense', 'exercise.change.0.key'],
    [exercise('change: [{ key: nodes, values: [2, many] }]'), 'many', 'exercise.change.0.values.1'],
    [exercise(NODES, SCENARIO.replace(/expect.*/, '')), '{ task', 'a scenario with `expect`'],
    [
      draft(`exercise:\n    task: Try.\n    ${NODES}\n    scenario: |\n      system: greeters\n      duration: soon`),
      'soon',
      'exercise.scenario: duration',
    ],
  ])('with a mistake gets its line and column, and stays as it is (%#)', async (text, there, what) => {
    writeFiles(folder, { 'wrong.recording': text });
    const { code, err } = await sim(['replay', 'wrong.recording', '--rewrite'], { env });
    const [line, column] = err.split(':').slice(1).map(Number);
    expect(code).toBe(2);
    expect(err).toContain(what);
    expect(text.split('\n')[line - 1].slice(column - 1, column - 1 + there.length)).toBe(there);
    expect(readFileSync(join(folder, 'wrong.recording'), 'utf8')).toBe(text);
  });

  const rewriteText = (text: string) => {
    writeFiles(folder, { 'own.recording': text });
    return sim(['replay', 'own.recording', '--rewrite'], { env });
  };
  const listTimes = () => read('own').moments.map(({ us }) => us);

  test.each([
    ['{ bookmark: Two }', 3e6],
    ['{ bookmark: Two, at: 3s }', 3e6],
    ['{ bookmark: Two, at: 4s }', 4e6],
  ])('may have %s below a step at 3s', async (entry, us) => {
    await rewriteText(below(entry));
    expect(listTimes()).toEqual([3e6, us]);
  });

  test.each([
    ['at: 1500ms', 'at: 1200ms', 1.4e6],
    ['us: 1400000', 'us: 2500000', 2.5e6],
    ['us: 1400000', 'us: 500000', 0.5e6],
  ])('keeps the written time of a step after %s became %s', async (from, to, us) => {
    await rewriteText(draft('title: A', '  - { bookmark: One, at: 1400ms }\n'));
    await rewriteText(recordingText(read('own')).replace(from, to));
    expect(listTimes()).toEqual([us]);
  });

  test.each([
    ['an injection', NODES, CRASH, '', '"crash"'],
    ['an override', NODES, '{ bookmark: A }', 'network.loss=5%', '--set network.loss'],
    ['an override that the student sets', NODES, '{ bookmark: A }', 'nodes=3', undefined],
    ['a scenario for the exercise', `${NODES}, scenario: ${JSON.stringify(SCENARIO)}`, CRASH, '', undefined],
  ])('with %s is told what its exercise leaves out, if anything', async (_, keys, entry, override, missing) => {
    const text = draft(`exercise: { task: Try., ${keys} }`, `  - ${entry}\n`);
    const { code, err } = await rewriteText(`${text}overrides: [${override}]\n`);
    expect(code).toBe(0);
    expect(/without the lesson's (.*?),/.exec(err)?.[1]).toBe(missing);
  });

  test('from the manual becomes a lesson, which stays the same when it is written again', async () => {
    const [, text] =
      /```yaml\n(peerscope-recording.*?)```/s.exec(readFileSync('docs/how-to/write-lessons.md', 'utf8')) ?? [];
    writeFiles(folder, { 'manual.recording': text });
    const rewrite = async () => {
      expect(await sim(['replay', '--rewrite', 'manual.recording'], { env, systems })).toMatchObject({
        code: 0,
        err: '',
      });
      return read('manual');
    };
    const once = await rewrite();
    expect(once.lesson?.exercise).toHaveProperty('hint');
    expect(await rewrite()).toEqual(once);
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

test('an HTML file is not replaced by the recording in it', async () => {
  const run = JSON.stringify({ recording: recordingText(read('lessons/first')) });
  const page = `<!doctype html><script type="application/json" id="run">${run}</script>`;
  writeFiles(folder, { 'first.html': page });
  expect((await sim(['replay', 'first.html'], { env })).code).toBe(0);
  const { code, err } = await sim(['replay', 'first.html', '--rewrite'], { env });
  expect([code, readFileSync(join(folder, 'first.html'), 'utf8')]).toEqual([2, page]);
  expect(err).toContain('first.html: not rewritten: it is an HTML file');
});

test('the absolute path by which a draft names its scenario is left out', async () => {
  const text = `peerscope-recording: 1\nmoments: []\nfile: ${JSON.stringify(join(folder, 'far.yaml'))}\n`;
  writeFiles(folder, { 'far.yaml': SCENARIO, 'far.recording': text });
  expect((await sim(['replay', 'far.recording', '--rewrite'], { env })).code).toBe(0);
  expect(readFileSync(join(folder, 'far.recording'), 'utf8')).toContain('\nfile: far.yaml\n');
});
