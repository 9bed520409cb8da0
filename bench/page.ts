/** What a run in the browser costs: its file, the wait for the first picture, frames, and a step back. Needs Chromium. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { launch } from '../scripts/browser.ts';
import { asCount, type Benchmark, compareWithTargets, type Outcome } from './benchmark.ts';
import { median } from './measure.ts';

const LESSON = 'scenarios/lessons/a-key-finds-its-peer.recording';
const WORK = 'duration: 1h\nworkload: [{ lookup: { rate: 20/s } }]\n';

/** Writes the page of the lesson, or of a ring of this many nodes. Removes it after its use. */
async function withFile(nodes: number | null, use: (file: string) => Outcome | Promise<Outcome>): Promise<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), 'peerscope-'));
  try {
    const [scenario, file] = [join(folder, 'nodes.yaml'), join(folder, 'page.html')];
    if (nodes !== null) writeFileSync(scenario, `system: chord\nnodes: ${nodes}\n${WORK}`);
    const source = nodes === null ? LESSON : scenario;
    execFileSync('node', ['scripts/sim.mjs', 'page', source, '--out', file], { stdio: 'ignore' });
    return await use(file);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** A row that opens the page in Chromium. */
function pageRow(name: string, nodes: number | null, measure: (page: Page) => Promise<Outcome>): Benchmark {
  const open = async (file: string) => {
    const browser = await launch();
    try {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
      await page.goto(pathToFileURL(file).href);
      await page.locator('[aria-busy=false] #picture').waitFor();
      return await measure(page);
    } finally {
      await browser.close();
    }
  };
  return { name: `page: ${name}`, onRequest: true, run: () => withFile(nodes, open) };
}

/** Frames in five seconds of play. */
const FRAMES = `new Promise((resolve) => {
  let frames = 0;
  const endMs = performance.now() + 5000;
  const next = () => {
    frames++;
    if (performance.now() < endMs) requestAnimationFrame(next);
    else resolve(frames / 5);
  };
  requestAnimationFrame(next);
})`;

/** Milliseconds from the key to the picture of the event before. */
const STEP_BACK = `new Promise((resolve) => {
  const page = document.querySelector('[data-event]');
  const startMs = performance.now();
  new MutationObserver((_, observer) => {
    observer.disconnect();
    resolve(performance.now() - startMs);
  }).observe(page, { attributes: true, attributeFilter: ['data-event'] });
  document.querySelector('[aria-label="One event back"]').click();
})`;

function fileSize(file: string): Outcome {
  return compareWithTargets(
    statSync(file).size / 1e6,
    { better: 'less', threshold: 1.5, format: (size) => `${size.toFixed(2)} MB` },
    '',
  );
}

async function firstPicture(page: Page): Promise<Outcome> {
  const waits: number[] = [];
  for (let round = 0; round < 7; round++) {
    const startMs = performance.now();
    await page.reload();
    await page.locator('#picture .peer').first().waitFor();
    waits.push((performance.now() - startMs) / 1000);
  }
  const format = (seconds: number) => `${seconds.toFixed(2)} s`;
  return compareWithTargets(median(waits), { better: 'less', goal: 1, format }, `median of ${waits.length}`);
}

async function frameRate(page: Page): Promise<Outcome> {
  await page.getByRole('button', { name: 'Play' }).click();
  const rate = (await page.evaluate(FRAMES)) as number;
  return compareWithTargets(
    rate,
    { better: 'more', goal: 50, format: (value) => value.toFixed(0) },
    'in five seconds of play',
  );
}

async function stepBack(page: Page): Promise<Outcome> {
  await page.getByLabel('Speed').selectOption('full speed');
  await page.getByRole('button', { name: 'Play' }).click();
  // The page's security policy forbids `waitForFunction`, so this polls.
  const event = page.locator('[data-event]');
  while (Number(await event.getAttribute('data-event')) < 1e6) await page.waitForTimeout(200);
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('button', { name: 'Play' }).waitFor();
  const waits: number[] = [];
  for (let round = 0; round < 9; round++) waits.push((await page.evaluate(STEP_BACK)) as number);
  const format = (ms: number) => `${ms.toFixed(0)} ms`;
  return compareWithTargets(Math.max(...waits), { better: 'less', goal: 100, format }, `worst of ${waits.length}`);
}

export const pageRows: readonly Benchmark[] = [
  { name: 'page: size of a lesson', onRequest: true, run: () => withFile(null, fileSize) },
  pageRow('from opening to the first picture', null, firstPicture),
  ...[64, 1000].map((nodes) => pageRow(`frames a second with ${asCount(nodes)} nodes`, nodes, frameRate)),
  pageRow('a step back after a million events', 64, stepBack),
];
