/** What the pages of a site are made from: lessons, the gallery, languages, and the files of a user's folder. */
import fs, { readFileSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FAMOUS, famousModuleFor, famousModules, famousScenarios, findFamousScenario } from '../../cli/load/famous.ts';
import { resolveScenario, similarNames } from '../../cli/load/find.ts';
import { addOwnSystems, ownModule } from '../../cli/load/own-systems.ts';
import { renderHtmlFile, runData } from '../../cli/page/html.ts';
import { EMPTY_TRANSLATIONS, readTranslationFiles } from '../../cli/page/languages.ts';
import { ownScript } from '../../cli/page/own-script.ts';
import { lessonEntries, listRuns, type SiteRun } from '../../cli/site/contents.ts';
import { docPages } from '../../cli/site/docs.ts';
import { famousBugs, galleryHtml } from '../../cli/site/gallery.ts';
import { ownFolder } from '../../cli/site/own-folder.ts';
import { followLinks } from '../../cli/site/own-pages.ts';
import { ownRuns } from '../../cli/site/own-runs.ts';
import { resolve } from '../../cli/typescript/hooks.ts';
import { fileMeant } from '../../cli/typescript/meaning.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { failing, messageOf, replace, writeFiles } from '../support/cli/outside.ts';
import { systems } from '../support/systems/greeters.ts';
import { draft, SCENARIO, writeCourse } from './small-course.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, PEERSCOPE_COMMAND: 'ps' };
const read = await writeCourse(folder, { 'lessons/plain': draft('title: No stops', '  []\n') });

test('the first page lists a lesson with the sums of its parts, and the others behind the course', () => {
  writeFiles(folder, { 'lessons/patience.yaml': SCENARIO });
  const runs = listRuns(join(folder, 'lessons'), systems, expect.unreachable);
  const partsOf = (...names: readonly string[]) =>
    names.map((name) => ({ id: runs.find((run) => run.name === name)?.lesson?.id, address: `${name}.html` }));
  const entriesOf = (all: readonly SiteRun[]) => lessonEntries(all, ({ name }) => `${name}.html`);
  const system = 'greeters';
  expect(entriesOf(runs)).toEqual({
    course: [
      {
        title: 'Waiting',
        number: 1,
        system,
        stops: 3,
        minutes: 5,
        sketches: ['first', system],
        parts: partsOf('first', 'second'),
      },
    ],
    extras: [
      {
        title: 'More',
        number: null,
        system,
        stops: 1,
        minutes: null,
        sketches: ['extra', system],
        parts: partsOf('extra'),
      },
    ],
  });
  const details = { number: 1, replaces: 'older' };
  const other = (run: SiteRun) => ({ ...run, system: 'other', lesson: { ...run.lesson, details } }) as SiteRun;
  expect(entriesOf(runs.map((run) => (run.name === 'first' ? other(run) : run))).course).toMatchObject([
    { system: null, minutes: 3, sketches: ['older', 'other'] },
  ]);
});

test('runs to play with come before the originals, and those of papers after all others', () => {
  const names = ['play/b', 'play/c', 'originals/a', 'a', 'z', 'papers/a'];
  writeFiles(join(folder, 'ranked'), Object.fromEntries(names.map((name) => [`${name}.yaml`, SCENARIO])));
  expect(listRuns(join(folder, 'ranked'), systems, expect.unreachable).map(({ name }) => name)).toEqual(names);
});

test('a page that has moved leads on, unless it is there again', () => {
  writeFiles(folder, { 'docs/back.md': '# Back', 'docs/moved.txt': 'docs/old/a docs/back\ndocs/back docs/other\n' });
  expect(docPages(folder).map(({ name, html }) => `${name}: ${html}`)).toEqual([
    'docs/back: <h1 id="back">Back</h1>\n',
    'docs/old/a: <h1 id="this-page-has-moved">This page has moved</h1>\n<p><a href="../back.html">Read on</a></p>\n',
  ]);
});

describe('the famous bugs', () => {
  test('have the title and the first paragraph of their README, and their lesson', () => {
    const bug = famousBugs().find(({ name }) => name === 'paid-twice');
    const textOf = (name: string) => readFileSync(join(FAMOUS, 'paid-twice', name), 'utf8');
    expect(textOf('README.md').startsWith(`# ${bug?.title}\n\n${bug?.about.slice(0, 8)}`)).toBe(true);
    expect(bug?.lesson.recording).toBe(textOf('paid-twice.recording'));
  });

  test('have a card each', () => {
    const bug = {
      name: 'bug',
      title: 'A <bug>',
      about: 'It is <em>old</em>.',
      lesson: runData({ file: '', text: '' }, {}),
    };
    expect(galleryHtml([bug])).toMatchInlineSnapshot(`
      "<main class="welcome gallery">
      <h1>Famous bugs</h1>
      <p>Each one runs here, step by step. Ask why it went wrong, then mend it in the editor.</p>
      <ol><li>
      <h2><a href="bug.html">A &#60;bug&#62;</a></h2>
      <p>It is <em>old</em>.</p>
      <a href="../docs/examples/famous/bug/README.html">Story and sources</a>
      </li></ol>
      </main>"
    `);
  });

  const scenario = join(FAMOUS, 'paid-twice/paid-twice.yaml');
  const system = /^system: (\S+)/m.exec(readFileSync(scenario, 'utf8'))?.[1];
  const module = join(FAMOUS, `paid-twice/${system}.ts`);

  test('are found by their names', () => {
    expect(['paid-twice', 'famous/paid-twice.yaml', 'paid'].map(findFamousScenario)).toEqual([
      scenario,
      scenario,
      undefined,
    ]);
    expect(resolveScenario('paid-twice', { ...env, INIT_CWD: FAMOUS })).toBe('paid-twice');
    expect(resolveScenario('famous/paid-twice', { ...env, INIT_CWD: FAMOUS })).toBe('paid-twice/paid-twice.yaml');
    expect(similarNames('famous/paid-twic')).toContain('famous/paid-twice');
    const files = [...famousScenarios().values()];
    expect(files).toEqual(files.toSorted());
  });

  test('bring their system to a scenario, a recording or a page that names it', () => {
    const page = `system: other\n<script type="application/json" id="run">{"text":"a\\nsystem: ${system}"}</script>`;
    writeFiles(folder, { 'famous.html': page, 'large.yaml': `system: ${system}\n` });
    const files = [
      scenario,
      scenario.replace('.yaml', '.recording'),
      join(folder, 'famous.html'),
      join(folder, 'large.yaml'),
    ];
    expect(files.map((file) => famousModuleFor([file]))).toEqual(files.map(() => module));
    fs.truncateSync(files[3], 7_999_999);
    expect(famousModuleFor([files[3]])).toBe(module);
    fs.truncateSync(files[3], 8_000_000);
    expect(famousModuleFor([files[3], join(folder, 'none')])).toBeNull();
    expect(famousModules().filter((file) => basename(file).endsWith('.test.ts'))).toEqual([]);
  });

  test('bring their systems to a folder, and all of them if several are named', async () => {
    expect(famousModuleFor([join(scenario, '..')])).toBe(module);
    const all = await addOwnSystems(new Map(), famousModuleFor([FAMOUS]));
    expect([...all.keys()].sort()).toEqual(
      famousModules()
        .map((file) => basename(file, '.ts'))
        .sort(),
    );
  });

  test("yield to a project's own systems, except for the files of the gallery", () => {
    const project = join(folder, 'project');
    const manifest = '{ "peerscope": { "systems": "own.ts" } }';
    writeFiles(project, { 'package.json': manifest, 'mine.yaml': `system: ${system}` });
    const moduleFor = (name: string) =>
      ownModule({ systemsOption: () => undefined, named: () => [name], env: { ...env, INIT_CWD: project } });
    expect(messageOf(() => moduleFor('mine.yaml'))).toBe(
      `${project}/package.json: peerscope.systems: own.ts: there is no such file`,
    );
    writeFiles(project, { 'own.ts': '' });
    expect(['mine.yaml', 'paid-twice'].map(moduleFor)).toEqual([join(project, 'own.ts'), module]);
  });

  test('and scenarios may be missing from a package', () => {
    replace(fs, 'existsSync', () => () => false);
    expect(similarNames('famous/paid-twice').concat(similarNames('chord-churn'))).toEqual([]);
  });
});

describe('languages', () => {
  test('are the JSON files with a code as their name, in order', () => {
    writeFiles(folder, {
      'words/pt-BR.json': '{}',
      'words/de.json': '{ "page": { "a": "b" } }',
      'words/notes.json': '',
    });
    expect([...readTranslationFiles(join(folder, 'words'))]).toEqual([
      ['de', { ...EMPTY_TRANSLATIONS, page: { a: 'b' } }],
      ['pt-BR', EMPTY_TRANSLATIONS],
    ]);
    writeFiles(folder, { 'words/fr.json': '{' });
    expect(messageOf(() => readTranslationFiles(join(folder, 'words')))).toMatch(/words\/fr\.json: .*JSON/);
  });

  test('are all in a page, which has less of each if it has its run', () => {
    const bundle = { page: '', engine: '', style: '' };
    const [whole, narrow] = [null, runData({ file: '', text: SCENARIO }, {})].map((run) =>
      renderHtmlFile('', run, bundle),
    );
    const codes = [...readTranslationFiles().keys()];
    for (const page of [whole, narrow]) expect(page.match(/(?<= id="language-)[\w-]+/g)).toEqual(codes);
    expect(whole).toContain(`<html lang="en" data-languages="${codes.join(' ')}">`);
    expect(narrow.length).toBeLessThan(whole.length);
  });
});

test("a page has each of a user's modules once, also those of packages", () => {
  writeFiles(join(folder, 'code'), {
    'main.js':
      "import { a } from './a.js';\nimport { b } from 'b';\nimport { x } from 'peerscope';\nimport './main.js';\nexport const all = [a, b, x];",
    'a.js': 'export const a = 1;',
    'node_modules/b/index.js': 'exports.b = 2;',
    'tsconfig.json': '{}',
  });
  const added: unknown[] = [];
  const page = { modules: { index: { x: 3 } }, add: (all: unknown) => added.push(all) };
  new Function('$peerscope', ownScript(join(folder, 'code/main.js')))(page);
  expect(added).toEqual([{ all: [1, 2, 3] }]);
  expect(fileMeant('b', `file://${folder}/main.js`)).toBeNull();
  const context = { conditions: [], importAttributes: {}, parentURL: undefined };
  expect(resolve('peerscope', context, (url) => ({ url }))).toEqual({
    url: expect.stringMatching(/\/lib\/index\.ts$/),
  });
});

describe("a user's folder", () => {
  test('has its files as people number them, and links to them', () => {
    writeFiles(join(folder, 'weeks'), { '10.md': '', '2.md': '', 'more/a': '' });
    const links = { 'to-file': '2.md', 'to-folder': 'more', 'to-nothing': 'none' };
    for (const [name, target] of Object.entries(links)) symlinkSync(target, join(folder, 'weeks', name));
    expect(ownFolder('weeks', env).names).toEqual(['2.md', '10.md', 'more/a', 'to-file']);
  });

  test('that cannot be read has a hint', () => {
    expect(['none', 'lessons/plain.recording'].map((name) => messageOf(() => ownFolder(name, env)))).toEqual([
      'none: there is no such folder\n  hint: ps new none --for course',
      'lessons/plain.recording: it is not a folder\n  hint: for one file, use ps page',
    ]);
    replace(fs, 'readdirSync', () => failing('EACCES'));
    expect(messageOf(() => ownFolder('lessons', env))).toBe('lessons: permission denied');
  });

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
      mine/old.recording:25:1: the scenario in it cannot be read
      scenario:2:11: duration: found "soon", expected a duration greater than 0 in whole microseconds, such as 50ms, 1.5s or 2m
          duration: soon
                    ^
      mine/other.recording: not a recording of Peerscope: expected the first line to be "peerscope-recording: 1"
      mine/README.md:3:10: none.md: expected a file in this folder that is not hidden"
    `);
    expect(runs.get('data.yaml')?.run.scenario.text).toContain('10,0');
  });
});
