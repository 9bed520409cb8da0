/** What version 0.4.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { systems } from '../../protocols/registry.ts';
import { splitWords } from '../../scripts/split-words.ts';
import { sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { isLong } from '../support/long.ts';
import { differences, typesIn } from './compare.ts';
import { copyOfRelease, parseCsv } from './support.ts';

const folder = copyOfRelease('0.4.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const readPacked = (file: string) => gunzipSync(readFileSync(join(folder, file))).toString();

/** Runs a command that must succeed, and returns what it prints. */
async function succeed(line: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
  const { code, out, err } = await sim(splitWords(line), { systems, env: { INIT_CWD: folder, ...env } });
  expect(code, `${line}\n${err}`).toBe(0);
  return out;
}

describe('a scenario', () => {
  // These name no version, and today's Chord probes failed peers differently.
  const corrected = ['scenarios/new-setting-chord.yaml', 'scenarios/version-none.yaml'];
  test.each(Object.entries(JSON.parse(read('expected.json'))))('%s gives the same run', async (file, expected) => {
    const version = corrected.includes(file) ? ['--set', 'version=0.4.0'] : [];
    const { code, out } = await sim([file, ...version, '--json'], { systems, env: { INIT_CWD: folder } });
    const { events, fingerprint } = JSON.parse(out).run;
    expect({ exit: code, events, fingerprint }).toEqual(expected);
  });

  test('whose result was corrected gives its old run with `version: 0.4.0`', async () => {
    const { run } = JSON.parse(await succeed('scenarios/disk.yaml --set version=0.4.0 --json'));
    expect(run.fingerprint).toBe(parse(read('recordings/disk.recording')).ended.fingerprint);
  });

  const findings = readdirSync(join(folder, 'hunt/out')).filter((name) => name.endsWith('.yaml'));
  test.each(findings)('%s, which a hunt found, fails the property in its name under its version', async (name) => {
    const args = [`hunt/out/${name}`, '--set', 'version=0.4.0', '--json'];
    const { out } = await sim(args, { systems, env: { INIT_CWD: folder } });
    const subject = name.replace(/^chord-|\.yaml$/g, '').replaceAll('-', ' ');
    expect(JSON.parse(out).expectations).toMatchObject([{ subject, result: 'failed' }]);
  });
});

describe('a recording', () => {
  const names = readdirSync(join(folder, 'recordings')).map((name) => `recordings/${name}`);
  test.each([...names, 'lesson/lesson.recording', 'course/lookup.recording'])('%s replays', async (file) => {
    expect(await succeed(`replay ${file}`)).toContain(parse(read(file)).ended.fingerprint);
  });

  test.runIf(isLong)('from a key script has the same branch and bookmark', async () => {
    const scenario = 'scenarios/new-setting-chord.yaml --set version=0.4.0';
    await succeed(`${scenario} --keys keys/branch.keys --cast a.cast --record a.recording`);
    const { moments, ended } = parse(read('recordings/branch.recording'));
    expect(parse(read('a.recording'))).toMatchObject({ moments, ended });
  });
});

describe('a lesson', () => {
  test('has its question with three choices, and its exercise', async () => {
    const out = await succeed('replay --lesson lesson/lesson.recording');
    expect(out).toContain('Which peer is its new successor?');
    expect(out.match(/^ +[A-Z] +\d+$/gm)).toHaveLength(3);
    expect(out).toContain('Change the number of copies, until no file is lost.');
  });

  test('is made from its draft', async () => {
    await succeed('replay --rewrite lesson/draft.recording');
    expect(parse(read('lesson/draft.recording')).ended.fingerprint).toBe('854f888d44c702dc');
  });

  test.each([
    ['of that version', 'sheets-task/02-a-peer-joins.recording'],
    ['of today', join(process.cwd(), 'scenarios/lessons/02-a-peer-joins.recording')],
  ])('%s has the saved progress: one answer and two attempts', async (name, lesson) => {
    const state = join(folder, name.replaceAll(' ', '-'));
    mkdirSync(join(state, 'peerscope'), { recursive: true });
    cpSync(join(folder, 'lesson/progress-lessons.json'), join(state, 'peerscope/lessons.json'));
    await succeed(`replay '${lesson}' --hand-in '${state}/a.recording' --name A`, { XDG_STATE_HOME: state });
    await succeed(`replay '${state}' --against '${lesson}' --marks '${state}.csv'`);
    const grades = parseCsv(readFileSync(`${state}.csv`, 'utf8'));
    expect(grades[0]).toMatchObject({ 'first try': '1', none: '4', tries: '2', goal: 'reached' });
  });
});

describe('submissions', () => {
  const expected = parseCsv(read('outputs/marks.csv'));

  test("get the same grades against the teacher's files", async () => {
    await succeed('replay sheets --against sheets-task --marks against.csv');
    expect(parseCsv(read('against.csv'))).toMatchObject(expected);
  });

  test.runIf(isLong)('of a shipped lesson get the same grades without --against', async () => {
    await succeed('replay sheets --marks shipped.csv');
    const isOfLesson = ({ student }: Readonly<Record<string, string>>) => student !== 'Cleo';
    expect(parseCsv(read('shipped.csv')).filter(isOfLesson)).toMatchObject(expected.filter(isOfLesson));
  });

  test('in an HTML file replay, and get the same grade', async () => {
    writeFileSync(join(folder, 'page/jose.html'), readPacked('page/jose-lesson.html.gz'));
    await succeed('replay page/jose.html');
    await succeed('replay page --against sheets-task --marks page.csv');
    const jose = expected.find(({ file }) => file === 'jose-lesson.recording');
    expect(parseCsv(read('page.csv'))).toContainEqual(expect.objectContaining({ ...jose, file: 'jose.html' }));
  });
});

describe('an output keeps its form', () => {
  /** Programs that read the output look at `format` first: with a larger one, anything may differ. */
  function expectKeys(old: unknown, now: unknown, [oldFormat, format]: readonly number[]): void {
    if (format === oldFormat) expect(differences(typesIn(old), typesIn(now))).toEqual([]);
    else expect(format).toBeGreaterThan(oldFormat);
  }

  test('the report', async () => {
    const old = JSON.parse(read('outputs/play.report.json'));
    const now = JSON.parse(await succeed('scenarios/play.yaml --set version=0.4.0 --json'));
    expectKeys(old, now, [old.format, now.format]);
  });

  test('the trace', async () => {
    await succeed('scenarios/disk.yaml --until 14s --trace trace.ndjson');
    const [old, now] = [readPacked('outputs/disk.trace.ndjson.gz'), read('trace.ndjson')].map((text) =>
      text
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line)),
    );
    const byKind = (lines: typeof old) => lines.map((line) => ({ [`${line.type} ${line.kind}`]: line }));
    expectKeys(byKind(old), byKind(now), [old[0].format, now[0].format]);
  });

  test.each(['requests', 'gauges', 'histogram'])('the table of --%s', async (name) => {
    await succeed(`scenarios/play.yaml --${name} ${name}.csv`);
    const [old, now] = [`outputs/${name}.csv`, `${name}.csv`].map((file) => Object.keys(parseCsv(read(file))[0]));
    expect(now.slice(0, old.length), 'new columns and gauges go after the existing ones').toEqual(old);
  });

  test('JUnit XML', async () => {
    await succeed('scenarios/play.yaml --junit junit.xml');
    const markup = (file: string) => read(file).match(/<\w+|\w+(?==")/g);
    expect(markup('junit.xml')).toEqual(markup('outputs/junit.xml'));
  });

  test('a Mermaid diagram', async () => {
    await succeed('export scenarios/play.yaml --from 20s --until 21s --mermaid play.mmd');
    const arrows = (file: string) => read(file).match(/^sequenceDiagram|participant .*|\w+-+>>\w+: \S+/g);
    expect(arrows('play.mmd')).toEqual(arrows('outputs/play.mmd'));
  });
});
