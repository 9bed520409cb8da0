/** The text of a test's result. */

import { hangingIndent, type Layout, paragraph, table } from '../../../cli/text/layout.ts';
import { escapeLine } from '../../../sim/base/escape.ts';
import { counted, formatNumber, formatShare } from '../../../sim/base/format.ts';
import { formatDuration } from '../../../sim/index.ts';
import type { Failure } from '../../../sim/tools/runs/failure.ts';
import type { TestOptions } from '../scenario.ts';
import type { SeedRun } from './run-seed.ts';

export function describeTest(
  { workload, nodes, timeLimit, rate, nemesisIntervalUs }: TestOptions,
  isRealTime: boolean,
): string {
  const faults = nemesisIntervalUs === null || nodes === 1 ? 'no faults' : 'partitions';
  return `${workload}, ${counted(nodes, 'node')}, ${timeLimit}s at ${rate} requests/s, ${faults}${isRealTime ? ', in real time' : ''}`;
}

/** The failure, with what it quotes of the program. */
export function failureLines({ property, message, us }: Failure, seed: string, { palette, width }: Layout): string[] {
  const heading = `Invalid: "${property}" is violated at ${formatDuration(us)}, with seed ${seed}`;
  return [palette.heading(palette.bad(heading)), ...messageLines(message, width)];
}

export function limitLines(limit: string, seed: string, { palette, width }: Layout): string[] {
  const heading = `No verdict: the test met a limit of the simulator, with seed ${seed}`;
  return [palette.heading(palette.warning(heading)), ...messageLines(limit, width)];
}

function messageLines(message: string, width: number): string[] {
  const [sentence, ...quoted] = message.split('\n').map(escapeLine);
  return [
    ...paragraph(/[.:]$/.test(sentence) ? sentence : `${sentence}.`, 2, width),
    ...quoted.map((line) => `    ${line}`),
  ];
}

/** For a run that has reached its end. */
export function resultLines({ seed, requests, metrics, checks }: SeedRun, layout: Layout): string[] {
  const { palette, width } = layout;
  const counts = Object.entries(requests)
    .filter(([, { sent }]) => sent > 0)
    .map(([type, { sent, ok, refused, unknown }]) => [
      type,
      ...[sent, ok, refused, unknown].map((count) => formatNumber(count)),
    ]);
  const column = Math.max(...checks.map(({ result }) => result.length));
  const labels = {
    passed: palette.good('ok'.padEnd(column)),
    failed: palette.bad('FAILED'.padEnd(column)),
    undecided: palette.warning('undecided'),
  };
  return [
    palette.heading(`Requests with seed ${seed}`),
    ...table(
      [['', 'sent', 'ok', 'refused', 'unknown'], ...counts],
      ['left', 'right', 'right', 'right', 'right'],
      2,
      width,
    ),
    '',
    palette.heading('Metrics'),
    ...table(metricRows(metrics), ['left', 'left'], 2, width),
    '',
    palette.heading('Checks'),
    ...checks.flatMap(({ name, result, finding }) =>
      hangingIndent(`${labels[result]}  `, result === 'passed' ? name : `${name}: ${escapeLine(finding)}`, 2, width),
    ),
  ];
}

function metricRows(metrics: SeedRun['metrics']): string[][] {
  const row = (name: string, format: (value: number) => string) =>
    name in metrics ? [[name, format(metrics[name])]] : [];
  const latency = (name: string) => {
    const parts = ['median', 'p99', 'maximum'].map(
      (which) => `${which} ${formatDuration(metrics[`${which} ${name}`] ?? 0)}`,
    );
    return `median ${name}` in metrics ? [[name, parts.join(', ')]] : [];
  };
  return [
    ...row('availability', (share) => formatShare(share, 1)),
    ...row('messages per operation', (count) => formatNumber(Number(count.toFixed(2)))),
    ...latency('latency'),
    ...latency('stable latency'),
  ];
}

/** @param seeds how many were run; all before the last one were valid. */
export function verdictLine(
  { result, seed, fingerprint }: SeedRun,
  seeds: number,
  isRealTime: boolean,
  { palette }: Layout,
): string {
  if (result === 'failed') return palette.bad(`Invalid with seed ${seed}.`);
  if (result === 'undecided') return palette.warning(`Undecided with seed ${seed}: not everything could be checked.`);
  if (seeds > 1) return palette.good(`Valid with all ${seeds} seeds.`);
  return palette.good(isRealTime ? 'Valid.' : `Valid. The fingerprint of this run is ${fingerprint}.`);
}
