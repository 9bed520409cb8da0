/** The site of a user's folder: a page for each lesson and scenario, and its README as the start page. */

import { basename } from 'node:path';
import type { Shell } from '../../../cli/shell/shell.ts';
import { findCode, findProjectCode } from '../../../loader/code.ts';
import { addOwnSystems } from '../../../loader/own-systems.ts';
import { InputError } from '../../../loader/process/errors.ts';
import { PROJECT } from '../../../loader/process/installation.ts';
import { commandName, resolveUserPath } from '../../../loader/process/user.ts';
import { systems as builtIn } from '../../../protocols/registry.ts';
import { escapeHtml, escapeLine, shellQuote } from '../../../sim/base/escape.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { type AssignedScenario, createAssignments } from '../../grading/assignments.ts';
import { withArchive } from '../../grading/cli/assignments.ts';
import type { OwnContents } from '../browser/site/contents.ts';
import { jsonScriptTag } from '../page/html.ts';
import type { SiteRun } from './contents.ts';
import { docPages } from './docs.ts';
import { ownFolder } from './own-folder.ts';
import { encodePath, filePath, followLinks, isStartPage, pagePath, runPath } from './own-pages.ts';
import { isRun, ownRuns, type SiteContext } from './own-runs.ts';
import { commonFiles, type Files, gradingPage, runPage, textPage } from './site.ts';

export interface OwnSite {
  readonly files: Files;
  /** Each one names its file, and its line if it has one. */
  readonly errors: readonly string[];
}

/** @throws InputError if the folder is missing, or has nothing to show. */
export async function ownSite(named: string, shell: Shell): Promise<OwnSite> {
  const { env } = shell;
  const folder = ownFolder(named, env);
  const start = folder.names.find((name) => isStartPage(name) && name.endsWith('.md'));
  if (start === undefined && !folder.names.some(isRun)) {
    const what = 'it has no lesson (.recording), no scenario (.yaml) and no README.md';
    throw new InputError(`${named}: ${what}\n  hint: ${commandName(env)} new ${shellQuote(named)} --for course`);
  }
  const own = shell.givenCode?.() ?? findProjectCode(env, named) ?? findCode(shell);
  // The folder may be a stranger's, and the module runs with the user's rights.
  if (own !== null && own.kind !== 'gallery')
    shell.err.write(`${escapeLine(`${named}: loading the systems in ${own.name}`)}\n`);
  const context: SiteContext = { folder, env, warn: shell.warn, errors: [] };
  const runs = ownRuns(context, await addOwnSystems(builtIn, own, shell.extensions));
  const { pages, files, reached } = followLinks(start, context, (name) => runs.has(name));
  const name = basename(resolveUserPath(named, env));
  const home = pages.get(start ?? '') ?? { title: name, html: `<h1>${escapeHtml(name)}</h1>` };
  const contents = buildContents([...runs].filter(([name]) => !reached.has(name)));
  const lists = `<div class="own-lists"></div>${jsonScriptTag(contents, 'own-contents')}`;
  // The language menu links to this page.
  const manual = docPages(PROJECT).filter((page) => page.name === 'docs/how-to/change-peerscope');
  return {
    errors: context.errors,
    files: new Map([
      ...(await commonFiles(own)),
      ...manual.map((page) => text(`${page.name}.html`, page, false)),
      ...[...runs].map(([name, { title, run }]) => [runPath(name), runPage(runPath(name), title, run)] as const),
      ...[...files].map(([name, bytes]) => [filePath(name), bytes] as const),
      ...[...pages].map(([name, page]) => text(pagePath(name), page, true)),
      ['grade.html', gradingPage(withArchive(createAssignments([...runs].map(toAssignment), true)))],
      text('index.html', { ...home, html: home.html + lists }, true),
    ]),
  };
}

const text = (path: string, { title, html }: { readonly title: string; readonly html: string }, isOwn: boolean) =>
  [path, textPage(path, title, `<main class="text">${html}</main>`, isOwn)] as const;

function toAssignment([name, { run }]: readonly [string, SiteRun]): AssignedScenario {
  if (run.recording === null) return { scenario: run.scenario, seed: null, overrides: [] };
  return readRecording(new TextEncoder().encode(run.recording), name);
}

/** Lessons with a number come first, in its order. */
function buildContents(runs: readonly (readonly [string, SiteRun])[]): OwnContents {
  const rank = ({ lesson }: SiteRun) => lesson?.details.number ?? Number.MAX_SAFE_INTEGER;
  const entries = (accepts: (run: SiteRun) => boolean) =>
    runs
      .filter(([, run]) => accepts(run))
      .toSorted(([, a], [, b]) => rank(a) - rank(b))
      .map(([name, { title }]) => ({ title, address: encodePath(runPath(name)) }));
  return {
    lessons: entries(({ lesson }) => lesson !== null),
    lectures: entries(({ isLecture }) => isLecture),
    scenarios: entries(({ lesson, isLecture }) => lesson === null && !isLecture),
  };
}
