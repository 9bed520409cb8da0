/** What `run --vary` prints: the rows of the dashboard, the result of each run, and the commands that go further. */
import type { LoadedExperiment } from '../../loader/experiment.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { type Board, buildBoard } from '../../player/side-by-side/board.ts';
import { formatTime } from '../../player/side-by-side/format.ts';
import type { Runs } from '../../player/side-by-side/runs.ts';
import { escapeDeep, escapeLine } from '../../sim/base/escape.ts';
import { formatCommand, setOptions } from '../../sim/report/code.ts';
import type { Report } from '../../sim/report/report.ts';
import { formatCounts } from '../../sim/report/requests.ts';
import type { Line } from '../../tui/screen/spans.ts';
import type { BoardLines } from '../../tui/side-by-side/lines.ts';
import type { RunOptions } from '../commands/running.ts';
import { printJson, printLines, type Shell } from '../shell/shell.ts';
import { listCaveats } from '../text/caveats.ts';
import { describeResult } from '../text/ending.ts';
import { noEffectText } from '../text/faults.ts';
import { hangingIndent, type Layout, layoutFor, wrapText } from '../text/layout.ts';
import { reportToJson } from './print.ts';

interface Comparison extends LoadedExperiment {
  readonly runs: Runs;
  /** One for each run. */
  readonly reports: readonly Report[];
}

const STUDY_SEEDS = 20;

export async function printComparison(comparison: Comparison, options: RunOptions, shell: Shell): Promise<void> {
  const { BoardLines, countCells } = await import('../../tui/side-by-side/lines.ts');
  const { toAscii } = await import('../../tui/screen/ascii.ts');
  const { runs, sources } = comparison;
  const layout = layoutFor(shell, options.color);
  const board = buildBoard(runs, runs.ready, countCells(sources, layout.width));
  if (options.json === true) return printJson(shell, toJson(comparison, board));
  const escaped = escapeDeep(board);
  const lines = [
    ...formatBoard(escaped, new BoardLines(escaped, layout.width), layout),
    '',
    ...formatResults(comparison, board, layout),
    ...formatNext(comparison, options, layout, shell),
  ];
  printLines(shell, options.ascii ? lines.map(toAscii) : lines);
}

function formatBoard(board: Board, lines: BoardLines, { palette, width }: Layout): readonly string[] {
  const paints = {
    good: palette.good,
    warn: palette.warning,
    accent: palette.warning,
    bad: palette.bad,
    muted: palette.dim,
  };
  const paint = (line: Line) =>
    line
      .map(([text, { tone }]) =>
        text.trim() !== '' && tone in paints ? paints[tone as keyof typeof paints](text) : text,
      )
      .join('')
      .trimEnd();
  const rows = board.rows.flatMap((row) => [...lines.drawRow(row, false), []]);
  const title = wrapText(`${board.title} (${board.subject}, up to ${formatTime(board.nowUs)})`, width).map(
    palette.heading,
  );
  return [...title, ...[...lines.drawHead(), ...rows, ...lines.drawTraits(), ...lines.drawLegend()].map(paint)];
}

/** The counts are those of each run's report, also where the rows are by side. */
function formatResults(
  { reports, defaults }: Comparison,
  { rows }: Board,
  { palette, width }: Layout,
): readonly string[] {
  const results = escapeDeep(reports).flatMap((report, index) => {
    const result = report.breakdown === null ? describeResult(report) : 'The system violated the contract.';
    const missed = report.expectations.filter((each) => each.result === 'failed').map(({ text }) => `Failed: ${text}.`);
    const text = [`${formatCounts(rows[index].measured)}.`, result + noEffectText(report), ...missed].join(' ');
    const lines = hangingIndent(`${escapeLine(rows[index].label)}: `, text, 2, width);
    return [
      ...(report.result === 'passed' ? lines : lines.map(palette.bad)),
      ...listCaveats(report).flatMap((caveat) => hangingIndent('! ', caveat, 4, width).map(palette.warning)),
    ];
  });
  return [
    palette.heading('All requests of the measured time'),
    ...results,
    '',
    ...defaults.flatMap((text) => wrapText(escapeLine(text), width)),
  ];
}

function formatNext(
  { sources: [source], runs }: Comparison,
  options: RunOptions,
  { width }: Layout,
  { extensions }: Shell,
): readonly string[] {
  if (runs.injections.length > 0) {
    const faults = runs.injections.map(({ label, timeUs }) => `${label} at ${formatTime(timeUs)}`).join('; ');
    return wrapText(escapeLine(`These runs include your faults: ${faults}.`), width);
  }
  const vary = (options.vary ?? [])
    .filter((option) => !option.startsWith('seed='))
    .flatMap((option) => ['--vary', option]);
  const study = formatCommand(
    source,
    'study',
    source.file,
    ...vary,
    ...setOptions(options.set ?? []),
    '--repeat',
    String(STUDY_SEEDS),
  );
  return extensions.study !== undefined
    ? [`With one seed, a difference may be chance. For a study of ${STUDY_SEEDS} seeds:`, `  ${escapeLine(study)}`]
    : [];
}

function toJson({ sources, reports, runs, defaults }: Comparison, board: Board): unknown {
  const results = reports.map(({ result }) => result);
  return {
    engine: packageJson.version,
    result: (['failed', 'undecided'] as const).find((result) => results.includes(result)) ?? 'passed',
    differsFromUs: runs.differsFromUs,
    defaults,
    terms: board.terms,
    period: board.window,
    runs: board.rows.map(({ label, strips, measured, latencyUs, messages }, index) => ({
      label,
      levels: sources[index].levels,
      requests: measured,
      meanLatencyUs: latencyUs,
      messagesPerPeerPerSecond: messages,
      sides: strips.flatMap(({ side, counts }) => (side === '' ? [] : { side, ...board.window, requests: counts })),
      report: reportToJson(reports[index]),
    })),
  };
}
