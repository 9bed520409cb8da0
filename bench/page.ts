/** The web UI in Chromium: how soon a lesson shows its content, how fluently a run plays, and how long a seek takes. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { serve } from '../extensions/web/cli/serve.ts';
import { launch } from '../scripts/browser.ts';
import { execute, ROOT } from './installation.ts';
import type { Sample, Setup } from './measure.ts';

const LESSON = join(ROOT, 'scenarios/lessons/01-a-key-finds-its-peer.recording');
const SITE_LESSON = 'lessons/01-a-key-finds-its-peer.html';
const RUN = [join(ROOT, 'bench/scenarios/chord-watched.yaml'), '--set', 'nodes=1000'];

/** A new profile keeps the processor busy for about a second. A reader's browser runs already. */
const PROFILE_START_MS = 2000;

/** The Largest Contentful Paint so far, in seconds. */
const CONTENT_TIME = `new Promise((resolve) => {
  new PerformanceObserver((list) => resolve(list.getEntries().at(-1).startTime / 1000))
    .observe({ type: 'largest-contentful-paint', buffered: true });
})`;

const PLAY_SECONDS = 5;

/** The frames that the browser draws, and the updates of the run, each of which moves the time slider. */
const COUNT_FRAMES = `new Promise((resolve) => {
  const counts = { frames: 0, updates: 0 };
  new MutationObserver(() => counts.updates++)
    .observe(document.querySelector('.timeline [role=slider]'), { attributeFilter: ['aria-valuenow'] });
  const endMs = performance.now() + ${1000 * PLAY_SECONDS};
  const next = () => {
    counts.frames++;
    if (performance.now() < endMs) requestAnimationFrame(next);
    else resolve(counts);
  };
  requestAnimationFrame(next);
})`;

/** Presses End on the time slider. Gives the seconds until the slider is there. */
const SEEK_END = `new Promise((resolve) => {
  const slider = document.querySelector('.timeline [role=slider]');
  const startMs = performance.now();
  new MutationObserver(() => {
    if (slider.ariaValueNow === slider.ariaValueMax) resolve((performance.now() - startMs) / 1000);
  }).observe(slider, { attributeFilter: ['aria-valuenow'] });
  slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'End', bubbles: true }));
})`;

export async function measurePages(setup: Setup): Promise<Sample> {
  const lessonFile = writePage([LESSON], 'lesson.html', setup);
  const runFile = writePage(RUN, 'run.html', setup);
  await using browser = await launch();
  const lesson = await openPage(browser, pathToFileURL(lessonFile).href);
  const contentSeconds = await lesson.evaluate<number>(CONTENT_TIME);
  await lesson.close();
  const site = await measureSite(browser, setup);
  const run = await openPage(browser, pathToFileURL(runFile).href);
  await run.getByRole('button', { name: 'Play', exact: true }).click();
  const metrics = {
    'lesson: MB': statSync(lessonFile).size / 1e6,
    'lesson: content s': contentSeconds,
    ...site,
    ...(await measurePlay(browser, run)),
  };
  return { metrics, work: `the first lesson, and ${PLAY_SECONDS} s of play` };
}

/** The frame rate drops abruptly when the cores are busy, so compare the processor time of an update. */
async function measurePlay(browser: Browser, page: Page): Promise<Record<string, number>> {
  const readSeconds = await openProcessorClock(browser);
  const before = await readSeconds();
  const { frames, updates } = await page.evaluate<{ frames: number; updates: number }>(COUNT_FRAMES);
  return {
    'run: frames/s': frames / PLAY_SECONDS,
    'run: updates/s': updates / PLAY_SECONDS,
    'run: processor ms/update': (1000 * ((await readSeconds()) - before)) / updates,
  };
}

export async function measureTimeline(setup: Setup): Promise<Sample> {
  const file = writePage(['chord-churn'], 'run.html', setup);
  await using browser = await launch();
  // The outline is a run of its own, in another worker.
  const page = await openPage(browser, pathToFileURL(file).href, '.timeline [data-complete=true]');
  const end = await page.locator('.timeline [role=slider]').getAttribute('aria-valuemax');
  const readSeconds = await openProcessorClock(browser);
  const before = await readSeconds();
  const wallSeconds = await page.evaluate<number>(SEEK_END);
  const metrics = { 'processor s': (await readSeconds()) - before, 'wall s': wallSeconds };
  return { metrics, work: `a jump to ${end} s` };
}

/** @returns a function that reads the processor time of all the browser's processes, in seconds. */
async function openProcessorClock(browser: Browser): Promise<() => Promise<number>> {
  const session = await browser.newBrowserCDPSession();
  return async () =>
    (await session.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Each page is a first visit: a new profile has nothing in its cache. */
async function measureSite(browser: Browser, { installation, scratch }: Setup): Promise<Record<string, number>> {
  const folder = join(scratch, 'site');
  const [program, ...words] = installation.command;
  execute(installation.folder, program, ...words, 'web', '--build', folder, '--force');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.\w+$/.test(name));
  const files = new Map(names.map((name) => [name.replaceAll('\\', '/'), readFileSync(join(folder, name))]));
  await using server = await serve(files, 0);
  const measureContent = async (path: string, content?: string) => {
    const page = await openPage(browser, `http://127.0.0.1:${(server.address() as AddressInfo).port}/${path}`, content);
    return page.evaluate<number>(CONTENT_TIME).finally(() => page.close());
  };
  const loaded = [SITE_LESSON, 'page.js', 'page.css', 'engine.js'];
  return {
    'site lesson: MB': loaded.reduce((bytes, name) => bytes + (files.get(name)?.length ?? 0), 0) / 1e6,
    'site lesson: content s': await measureContent(SITE_LESSON),
    'start page: content s': await measureContent('index.html', 'h1'),
  };
}

function writePage(args: readonly string[], name: string, { installation, scratch }: Setup): string {
  const file = join(scratch, name);
  const [program, ...words] = installation.command;
  execute(installation.folder, program, ...words, 'page', ...args, '--out', file);
  return file;
}

async function openPage(browser: Browser, url: string, content = '[aria-busy=false] #picture'): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  // A slow page is a result, not an error.
  page.setDefaultTimeout(300_000);
  await page.waitForTimeout(PROFILE_START_MS);
  await page.goto(url);
  await page.locator(content).first().waitFor();
  // The paint follows the change of the document.
  await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 100)))');
  return page;
}
