/**
 * `npm run maintain -- pictures [NAME ...]`: photographs a run of each system, and the report of a study, for the
 * README and `docs/`. By default it takes all pictures.
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launch } from './browser.ts';

interface Picture {
  readonly name: string;
  readonly scenario: string;
  /** As in the address of a page: `1:43.6`. */
  readonly at?: string;
  /** The values of `--vary`, for several runs side by side. */
  readonly vary?: readonly string[];
  readonly click?: string;
  readonly key?: string;
  readonly isDark?: true;
}

const PICTURES: readonly Picture[] = [
  { name: 'chord', scenario: 'scenarios/chord-come-and-go.yaml', at: '1:43.645', click: '[data-address="8"] .hit' },
  { name: 'web-ui', scenario: 'scenarios/demo/superpeer.yaml', at: '0:09.5' },
  { name: 'five', scenario: 'scenarios/demo/five.yaml', at: '2:06', vary: ['system', 'fault=partition'] },
  { name: 'why', scenario: 'scenarios/chord-come-and-go.yaml', key: 'y' },
  { name: 'supernode', scenario: 'scenarios/supernode-crossed-answers.yaml' },
  { name: 'superpeer', scenario: 'scenarios/superpeer-crash.yaml' },
  { name: 'news', scenario: 'scenarios/news-double-publish.yaml' },
  { name: 'gossip', scenario: 'scenarios/gossip-spread.yaml', at: '3:29.000', isDark: true },
];

/** The plots that the manual shows of `scenarios/studies/comparison`. A name begins with its study. */
const COMPARISONS = {
  churn: 'hit-rate',
  size: 'messages-received-per-node-per-second-max',
  demand: 'messages-sent-per-node-per-second',
  failure: 'hit-rate-over-time',
  load: 'requests-per-second',
  'load-latency': 'request-latency',
};

const names = process.argv.slice(2);
const peerscope = (...args: string[]) => execFileSync('node', ['scripts/sim.mjs', ...args], { stdio: 'ignore' });
const isWanted = (name: string) => names.length === 0 || names.includes(name);

using folder = mkdtempDisposableSync(join(tmpdir(), 'peerscope-'));
await using browser = await launch();
mkdirSync('docs/pictures', { recursive: true });
for (const { name, scenario, at, vary = [], click, key, isDark } of PICTURES.filter(({ name }) => isWanted(name))) {
  const file = join(folder.path, `${name}.html`);
  const options = vary.flatMap((factor) => ['--vary', factor]);
  peerscope('page', scenario, ...options, '--out', file);
  const page = await browser.newPage({
    viewport: { width: 1280, height: 800 },
    colorScheme: isDark ? 'dark' : 'light',
  });
  page.setDefaultTimeout(120_000);
  await page.goto(`${pathToFileURL(file).href}${at === undefined ? '' : `#${at}`}`);
  // The timeline knows the whole run a little later.
  const ready = '[data-fingerprint][aria-busy=false] .bar[data-complete=true], .side-by-side[aria-busy=false]';
  await page.locator(ready).waitFor();
  if (click !== undefined) await page.locator(click).first().click({ force: true });
  if (key !== undefined) await page.keyboard.press(key);
  if (key === 'y') await page.locator('.causes[aria-busy=false]').waitFor({ state: 'attached' });
  await page.waitForTimeout(500);
  await page.screenshot({ path: `docs/pictures/${name}.png` });
  await page.close();
  console.log(`docs/pictures/${name}.png`);
}
if (isWanted('study')) {
  peerscope('study', 'scenarios/studies/papers/chord-figure-10b.yaml', '--out', folder.path);
  const page = await browser.newPage({ viewport: { width: 1000, height: 760 }, colorScheme: 'light' });
  await page.goto(pathToFileURL(join(folder.path, 'report.html')).href);
  await page.screenshot({ path: 'docs/pictures/study.png' });
  console.log('docs/pictures/study.png');
}
for (const [name, plot] of Object.entries(COMPARISONS).filter(([name]) => isWanted(`comparison-${name}`))) {
  const [study] = name.split('-');
  const out = join(folder.path, study);
  peerscope('study', `studies/comparison/${study}`, '--out', out);
  copyFileSync(join(out, `plot-${plot}.svg`), `docs/pictures/comparison-${name}.svg`);
  console.log(`docs/pictures/comparison-${name}.svg`);
}
