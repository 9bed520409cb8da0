/** The results of a study as one HTML file: plots, tables, and how to reproduce them. */

import packageJson from '../../../package.json' with { type: 'json' };
import { escapeHtml } from '../../../sim/base/escape.ts';
import { cspHash, renderDocument } from '../../web/page/html.ts';
import { compareWithPublished } from '../comparison.ts';
import { bandText, chooseScales, heading, intervalText, numberText, type Scale } from '../format.ts';
import type { Panel } from '../panels.ts';
import type { Results } from '../results.ts';
import { isTradeOff } from '../trade-offs.ts';
import { stateAdvice, stateAnswer } from './answer.ts';
import type { Change } from './changes.ts';
import { verdictText } from './comparison.ts';
import { listPlots, paperStyle, plotName, renderPlot } from './plot-file.ts';
import {
  type Column,
  describeListed,
  type Entry,
  labelColumns,
  mergeEntries,
  nameBaselines,
  summarize,
} from './summary.ts';
import { describeSharedFaults, listCaveats, methodText } from './text.ts';

export interface ReportData {
  readonly results: Results;
  /** The URL of a run for each cell. */
  readonly links: readonly string[];
  readonly code: string;
  /** The style sheet of the web UI. */
  readonly style: string;
}

const STYLE = `
body { max-width: 1100px; margin: 0 auto; padding: 32px 20px 64px; }
h1 { font-size: 32px; line-height: 1.2; }
h2 { margin: 32px 0 8px; }
p { margin: 8px 0; color: var(--second); }
.study-answer { color: inherit; font-size: 18px; font-weight: 600; }
.study-plots { display: flex; flex-wrap: wrap; gap: 0 32px; }
figure { max-width: 100%; margin: 0; overflow: auto hidden; }
figure h2 a { margin-left: 8px; font-size: 14px; font-weight: 400; }
svg { display: block; max-width: 100%; height: auto; }
table { width: auto; margin: 16px 0; border-block: 2px solid; font-variant-numeric: tabular-nums; }
tbody { border-block: 1px solid; }
tr + tr { border-top: 1px solid color-mix(in srgb, currentColor 15%, transparent); }
th { padding: 4px 20px 4px 0; color: inherit; font-weight: 600; vertical-align: bottom; }
td { padding: 4px 20px 4px 0; font-weight: 400; vertical-align: top; }
td small { white-space: nowrap; color: var(--second); font-size: 13px; }
a { color: var(--accent); }
.scroll { overflow-x: auto; }
.outside { color: var(--bad); }
td span { display: inline-block; }
pre { overflow-x: auto; padding: 12px 16px; background: var(--panel); }
`;

/** The dark theme is selected by an attribute. */
const SCRIPT =
  "document.documentElement.dataset.ground = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';";

export function reportHtml({ results, links, code, style }: ReportData): string {
  const { study } = results;
  const css = style + STYLE;
  const scales = chooseScales(results);
  const summary = summarize(results);
  const { all, columns, listed, distributions, legend } = summary;
  const answer = `${stateAnswer(summary, results)} ${stateAdvice(summary, results)}`.trim();
  const plots = listPlots(results);
  const hasChanged = ({ name }: Panel) => !listed.some((each) => each.name === name);
  const changed = plots.filter((plot) =>
    (isTradeOff(plot) ? [plot.horizontal, plot.vertical] : [plot]).every(hasChanged),
  );
  const warnings = listCaveats(results).map(
    (text) => `\n<p><strong class="outside">!</strong> ${escapeHtml(text)}</p>`,
  );
  return renderDocument({
    title: study.question,
    policy: [`script-src '${cspHash(SCRIPT)}'`, `style-src '${cspHash(css)}'`, 'font-src data:', 'img-src data:'],
    head: `<style>${css}</style><script>${SCRIPT}</script>`,
    body: `<h1>${escapeHtml(study.question)}</h1>
${answer && `<p class="study-answer">${escapeHtml(answer)}</p>`}
<p>${escapeHtml([methodText(results), ...describeSet(study.set), ...(study.derivedDefaults ?? []), ...describeSharedFaults(study)].join(' '))}</p>${warnings.join('')}
${cellTable(columns, links)}
${listHtml(listed)}
<p>${escapeHtml(`${legend} Click a dot or a linked label to open the median run of its cell.`.trim())}</p>
${study.source === null ? '' : `<p>Compared with: ${escapeHtml(study.source)}</p>`}
<div class="study-plots">${(changed.length > 0 ? changed : plots).map((panel) => figure(panel, links)).join('\n')}</div>
${distributions.map((column) => cellTable([column], links)).join('\n')}
${comparisonHtml(results, scales)}
${definitionsHtml([...all, ...distributions])}
<h2>Reproduce this study</h2>
<p>This folder has the study and its scenario. Peerscope ${packageJson.version} with the code ${code} gives the same results on any computer.</p>
<pre>peerscope study study.yaml --out again
peerscope verify study.yaml --sample 20</pre>`,
  });
}

/** They shape each number, and the scenario in the folder does not have them. */
const describeSet = (set: readonly string[] = []) =>
  set.length === 0 ? [] : [`Set for this study: ${set.join('; ')}.`];

/** The colours are those of the page. */
const COLOURS = ['--accent', '--key-edge', '--right', '--bad', '--member', '--crashed'].map((name) => `var(${name})`);

function figure(panel: Panel, links: readonly string[]): string {
  return `<figure><h2>${escapeHtml(panel.name)} <a href="${plotName(panel)}">SVG</a></h2>
${renderPlot(panel, { ...paperStyle(panel), colours: COLOURS }, links)}</figure>`;
}

/** Each published value beside ours. */
function comparisonHtml(results: Results, scales: readonly Scale[]): string {
  const comparisons = compareWithPublished(results);
  if (comparisons.length === 0) return '';
  const rows = comparisons.map(({ result, measure, published, agreement }) => [
    escapeHtml(result.cell.name),
    escapeHtml(heading(results.study.measures[measure].name, scales[measure])),
    intervalText(result.estimates[measure], scales[measure]),
    numberText(published.value, scales[measure]),
    bandText(published, scales[measure]),
    agreement === 'outside' ? '<strong class="outside">outside</strong>' : (agreement ?? ''),
  ]);
  return `<h2>Comparison with published results</h2>
<p>${escapeHtml(verdictText(comparisons))}</p>
${table([['cell', 'measure', 'here', 'published', 'band', ''], ...rows])}`;
}

function definitionsHtml(columns: readonly Column[]): string {
  const items = columns.map(({ name, description }) => `<p><b>${escapeHtml(name)}</b>: ${escapeHtml(description)}</p>`);
  return ['<h2>Definitions</h2>', ...items].join('\n');
}

/** More measures become rows, unless there are even more cells. */
const MAX_COLUMNS = 4;

function cellTable(columns: readonly Column[], links: readonly string[]): string {
  if (columns.length === 0) return '';
  const labels = labelColumns(columns[0]);
  const baselines = nameBaselines(columns[0]);
  const cells = columns[0].rows.map(({ cell }, row) => [
    ...labels.map((texts, index) => (index === 0 ? link(texts[1 + row], links[cell]) : escapeHtml(texts[1 + row]))),
    ...columns.map(({ entries }) =>
      [entryHtml(entries[row]), ...entries[row].changes.map((each) => changeHtml(each, baselines))].join(' '),
    ),
  ]);
  const head = [...labels.map(([name]) => name), ...columns.map(({ name, scale }) => heading(name, scale))];
  const rows = [head.map(escapeHtml), ...cells];
  if (columns.length <= Math.max(MAX_COLUMNS, cells.length)) return table(rows);
  return table(
    head.map((_, index) => rows.map((row) => row[index])),
    labels.length,
  );
}

/** With several factors, the intervals of the differences would crowd the table, so they are tooltips. */
function changeHtml({ factor, verdict, text, paired }: Change, baselines: ReadonlyMap<number, string>): string {
  const baseline = baselines.get(factor);
  if (baseline === undefined) return '';
  const size = verdict === 'change' ? `<b>${escapeHtml(text)}</b>` : text;
  const detail = paired !== '' && baselines.size === 1 ? ` <small>(${paired})</small>` : '';
  return `<br><span title="${paired}">${size}</span> <small>${escapeHtml(baseline)}</small>${detail}`;
}

/** A row for each measure. */
function listHtml(columns: readonly Column[]): string {
  if (columns.length === 0) return '';
  const extremes = columns.some((each) => each.extremes.length > 0) ? ['lowest run', 'highest run'] : [];
  const rows = columns.map((each) => [
    escapeHtml(heading(each.name, each.scale)),
    entryHtml(mergeEntries(each)),
    ...(extremes.length > 0 ? [] : [escapeHtml(describeListed(each))]),
    ...extremes.map((_, index) => escapeHtml(each.extremes[index]?.text ?? '')),
  ]);
  return table([['measure', 'all runs', ...(extremes.length > 0 ? extremes : [''])], ...rows]);
}

const link = (text: string, url: string) => `<a href="${url}" target="_blank">${escapeHtml(text)}</a>`;

function entryHtml({ value, interval, caveat, marks }: Entry): string {
  const mark = marks.length > 0 && `<span class="outside">! ${escapeHtml(marks.join(', '))}</span>`;
  return [value, interval && `<small>${interval}</small>`, caveat && `(${caveat})`, mark].filter(Boolean).join(' ');
}

/** All cells are HTML. */
function table(rows: readonly (readonly string[])[], headRows = 1): string {
  const lines = (tag: string, part: typeof rows) =>
    part.map((cells) => `<tr>${cells.map((cell) => `<${tag}>${cell}</${tag}>`).join('')}</tr>`).join('\n');
  return `<div class="scroll"><table><thead>${lines('th', rows.slice(0, headRows))}</thead>
<tbody>${lines('td', rows.slice(headRows))}</tbody></table></div>`;
}
