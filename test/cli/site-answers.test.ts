/** Small rules of a site: the types of its files, the places of its pages, and what stops a build. */
import fs from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSiteRun } from '../../cli/site/contents.ts';
import { docPages } from '../../cli/site/docs.ts';
import { ownFolder } from '../../cli/site/own-folder.ts';
import { followLinks, pagePath, runPath } from '../../cli/site/own-pages.ts';
import { locateText, ownRuns } from '../../cli/site/own-runs.ts';
import { respond as answerToVisitor } from '../../cli/site/serve.ts';
import { textPage } from '../../cli/site/site.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { failing, replace, writeFiles } from '../support/cli/outside.ts';
import { systems } from '../support/systems/greeters.ts';
import { answerTo } from './sessions.ts';
import { SCENARIO, writeCourse } from './small-course.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, PEERSCOPE_COMMAND: 'ps' };

test('a picture has its type, however its ending is written', () => {
  const names = ['a.JPG', 'a.jpeg', 'a.svg', 'a.pdf'];
  const files = new Map(names.map((name) => [name, '']));
  expect(names.map((name) => answerToVisitor(`/${name}`, files).type)).toEqual([
    'image/jpeg',
    'image/jpeg',
    'image/svg+xml',
    'application/pdf',
  ]);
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

test('words that a text has in another form are placed at its beginning', () => {
  expect(['one', 'two', 'three', 'four'].map((words) => locateText(words, 'a.md', 'one two\nthree'))).toEqual([
    'a.md:1:1',
    'a.md:1:5',
    'a.md:2:1',
    'a.md:1:1',
  ]);
  expect(locateText('four', 'a.md', '\none')).toBe('a.md:1:1');
});

test("only a user's page may have pictures from the web", () => {
  const rulesOf = (isOwn: boolean) => textPage('a/b.html', '', '', isOwn).match(/[\w-]+(?=[^;"]* https:)/g)?.[0];
  expect([rulesOf(true), rulesOf(false)]).toEqual(['img-src', undefined]);
});

test('a page has the first heading as its title, at any depth and after other text', () => {
  writeFiles(folder, { 'docs/a.md': 'Text.\n\n## Two\n\n# One\n\n[top](#two) [mail](mailto:a@example.org)' });
  expect(docPages(folder)).toMatchInlineSnapshot(`
    [
      {
        "html": "<p>Text.</p>
    <h2 id="two">Two</h2>
    <h1 id="one">One</h1>
    <p><a href="#two">top</a> <a href="mailto:a@example.org">mail</a></p>
    ",
        "name": "docs/a",
        "title": "Two",
      },
    ]
  `);
});

test('a recording has its seed and its edits on its page', async () => {
  const text = `peerscope-recording: 1\nfile: a.yaml\nseed: '5'\noverrides: [title=Edited]\nmoments: []\nscenario: ${JSON.stringify(SCENARIO)}\n`;
  await writeCourse(folder, { edited: text });
  const bytes = fs.readFileSync(join(folder, 'edited.recording'));
  expect(loadSiteRun('edited.recording', bytes, systems)).toMatchObject({
    name: 'edited',
    lesson: null,
    run: { seed: '5', overrides: ['title=Edited'], recording: bytes.toString() },
  });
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

test("a bug of a system is no mistake in a user's folder", () => {
  writeFiles(folder, { 'bug/a.yaml': SCENARIO });
  const broken = new Map(systems);
  broken.get = failing('BUG');
  const reading = { folder: ownFolder('bug', env), env, errors: [] };
  expect(() => ownRuns(reading, broken)).toThrow('error BUG');
});

test('a folder without a run or a start page gets a hint', async () => {
  writeFiles(folder, { 'empty/README.MD': '', 'empty/notes.md': '' });
  expect(await answerTo('web empty --build never', { env })).toBe(
    '! empty: it has no lesson (.recording), no scenario (.yaml) and no README.md\n!   hint: ps new empty --for course\n[exit 2]',
  );
});

test('a build needs a folder that it can read, and that has not even one file', async () => {
  writeFiles(folder, { 'used/one': '' });
  expect(await answerTo('web nowhere --build used', { env })).toBe(
    '! --build: used has files already; --force writes there too\n[exit 2]',
  );
  replace(
    fs,
    'readdirSync',
    (real) => (path: string, options: never) =>
      `${path}`.endsWith('used') ? failing('EACCES')() : real(path, options),
  );
  expect(await answerTo('web nowhere --build used', { env })).toBe('! --build: used: permission denied\n[exit 2]');
});
