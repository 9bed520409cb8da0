/**
 * The site as static files: a page for each lesson and scenario, the documentation, and one copy of
 * the simulator for all of them.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { famousModules, galleryCode } from '../../../loader/famous.ts';
import { PROJECT } from '../../../loader/process/installation.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import type { System } from '../../../sim/index.ts';
import type { Code } from '../../../sim/report/code.ts';
import type { Assignments } from '../../grading/assignments.ts';
import { loadAssignments } from '../../grading/cli/assignments.ts';
import type { Contents, Gallery } from '../browser/site/contents.ts';
import { bundle, loadAsset } from '../page/bundle.ts';
import { jsonScriptTag, ROOT as REACT_ROOT, renderDocument, renderHtmlFile } from '../page/html.ts';
import { languagesAttribute, readTranslationFiles } from '../page/languages.ts';
import { listRuns, type SiteRun } from './contents.ts';
import { type DocPage, docPages } from './docs.ts';
import { famousBugs, famousPath, raftBasics, toGalleryEntry } from './gallery.ts';
import { addNavigation, INDEX_PAGE, type ManualPart, parseIndex } from './manual.ts';
import { loadSideBySide } from './side-by-side.ts';
import { buildContents, runPath } from './start-page.ts';

const POLICY = [
  "script-src 'self'",
  "style-src 'self'",
  "font-src 'self' data:",
  "img-src 'self' data: blob:",
  "worker-src 'self'",
  "frame-src 'self'",
  "connect-src 'self'",
];

export type Files = ReadonlyMap<string, string | Uint8Array>;

/** What every site has: the simulator, the editor, and the page for links. @param modules those with more systems. */
export async function commonFiles(...modules: readonly (Code | null)[]): Promise<Files> {
  const [{ page, engine, style }, siteStyle, editorCode, editorStyle, manualCode, gradingCode] = await Promise.all([
    bundle(...modules),
    loadAsset('./extensions/web/browser/site/site.css'),
    loadAsset('./extensions/web/browser/editor/main'),
    loadAsset('./extensions/web/browser/editor/editor.css'),
    loadAsset('./extensions/web/browser/site/manual'),
    loadAsset('./extensions/web/browser/grading/main'),
  ]);
  return new Map([
    ['page.js', page],
    ['engine.js', engine],
    ['page.css', style],
    ['site.css', siteStyle],
    ['editor.js', editorCode],
    ['editor.css', editorStyle],
    ['manual.js', manualCode],
    ['grading.js', gradingCode],
    // "Save as an HTML file" puts a run into it.
    ['one-page.txt', renderHtmlFile('A run', null, { page, engine, style })],
    ...[...readTranslationFiles()].map(
      ([code, translations]) => [`languages/${code}.json`, JSON.stringify(translations)] as const,
    ),
    ['run.html', runPage('run.html', 'A run', null)],
    ['edit.html', editorPage()],
  ]);
}

/** @param leaveOut is told why a scenario has no page. */
export async function siteFiles(
  systems: ReadonlyMap<string, System>,
  own: Code | null,
  leaveOut: (reason: string) => void,
): Promise<Files> {
  // A user's own system comes last, so that it can have the name of a famous one.
  const [common, siteCode, textbookCode] = await Promise.all([
    commonFiles(...famousModules().map(galleryCode), own),
    loadAsset('./extensions/web/browser/site/main'),
    loadAsset('./extensions/web/browser/textbook/main'),
  ]);
  const runs = listRuns(join(PROJECT, 'scenarios'), systems, leaveOut);
  const five = await loadSideBySide(runs, systems);
  const [raft, bugs] = [raftBasics(), famousBugs()];
  const gallery = { raft: raft.map(toGalleryEntry), bugs: bugs.map(toGalleryEntry) };
  const docs = docPages(PROJECT);
  const parts = parseIndex(readFileSync(join(PROJECT, `${INDEX_PAGE}.md`), 'utf8'));
  const contents = buildContents(runs, systems, gallery, (name) => docs.some((doc) => doc.name === name));
  const pictures = readdirSync(join(PROJECT, 'docs/pictures')).map((name) => `docs/pictures/${name}`);
  return new Map<string, string | Uint8Array>([
    ...common,
    ['site.js', siteCode],
    ['index.html', cardsPage('index.html', 'See how distributed systems work', contents)],
    ...runs.map(({ name, title, run }) => [runPath(name), runPage(runPath(name), title, run)] as const),
    ...(five === null ? [] : [['side-by-side.html', runPage('side-by-side.html', five.title, five.run)] as const]),
    ['grade.html', gradingPage(loadAssignments(undefined, {}))],
    ['textbook.js', textbookCode],
    ['textbook.html', textbookPage()],
    ['famous/index.html', cardsPage('famous/index.html', 'Famous bugs', gallery)],
    ...[...raft, ...bugs].map(
      ({ name, title, lesson }) => [famousPath(name), runPage(famousPath(name), title, lesson)] as const,
    ),
    ...docs.map((doc) => [`${doc.name}.html`, docPage(doc, systems, parts)] as const),
    ...pictures.map((path) => [path, readFileSync(join(PROJECT, path))] as const),
  ]);
}

/** The relative URL from a page to the site's root. */
const rootFrom = (path: string) => posix.relative(posix.dirname(path), '.') || '.';

function sitePage(path: string, title: string, body: string, styles: readonly string[], policy = POLICY): string {
  const root = rootFrom(path);
  return renderDocument({
    title,
    policy,
    attributes: ` data-site="${root}/" data-version="${packageJson.version}"${languagesAttribute()}`,
    head: styles.map((style) => `<link rel="stylesheet" href="${root}/${style}">`).join('\n'),
    body,
  });
}

/** Without a run, the page opens the one in its URL. */
export function runPage(path: string, title: string, run: SiteRun['run'] | null): string {
  const root = rootFrom(path);
  const body = `${REACT_ROOT}
${run === null ? '' : jsonScriptTag(run)}
<script src="${root}/page.js"></script>`;
  return sitePage(path, title, body, ['page.css']);
}

/** The start page, or the gallery. */
function cardsPage(path: string, title: string, contents: Contents | Gallery): string {
  const body = `${REACT_ROOT}
${jsonScriptTag(contents, 'contents')}
<script src="${rootFrom(path)}/site.js"></script>`;
  return sitePage(path, title, body, ['page.css', 'site.css']);
}

function editorPage(): string {
  const body = `${REACT_ROOT}
<script src="./editor.js"></script>`;
  return sitePage('edit.html', 'Write a scenario', body, ['page.css', 'editor.css']);
}

function textbookPage(): string {
  const body = `${REACT_ROOT}
<script src="./textbook.js"></script>`;
  return sitePage('textbook.html', 'Textbook exercises', body, ['page.css', 'site.css']);
}

/** The paths of the assignments on this computer are not published. */
export function gradingPage(assignments: Assignments): string {
  const scenarios = assignments.scenarios.map((each) => ({
    ...each,
    scenario: { ...each.scenario, file: basename(each.scenario.file) },
  }));
  const body = `${REACT_ROOT}
${jsonScriptTag({ ...assignments, scenarios }, 'assignments')}
<script src="./grading.js"></script>`;
  return sitePage('grade.html', 'Grade homework', body, ['page.css', 'site.css']);
}

function docPage(
  { name, title, html }: DocPage,
  systems: ReadonlyMap<string, System>,
  parts: readonly ManualPart[],
): string {
  const path = `${name}.html`;
  const system = name.replace('docs/systems/', '');
  const picture = systems.has(system)
    ? `<a href="../../scenarios/originals/${system}.html"><img src="../pictures/${system}.png" alt="The demonstration, as a run in the browser"></a>`
    : '';
  return textPage(path, title, addNavigation(name, html.replace('</h1>', `</h1>${picture}`), parts));
}

/** @param isOwn a user wrote it: it may be in any language, and have pictures from the web. */
export function textPage(path: string, title: string, main: string, isOwn = false): string {
  const body = `<script src="${rootFrom(path)}/manual.js"></script>
<header class="top"><a class="home" href="${rootFrom(path)}/index.html">Peerscope</a><div id="tools"${isOwn ? ' data-own' : ''}></div></header>
${main}`;
  const policy = POLICY.map((rule) => (isOwn && rule.startsWith('img-src') ? `${rule} https:` : rule));
  return sitePage(path, title, body, ['page.css', 'site.css'], policy);
}
