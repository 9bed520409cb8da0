import { escapeLine } from '../../sim/base/escape.ts';
import { formatNumber } from '../../sim/base/format.ts';
import type { FaultReport } from '../../sim/report/faults.ts';
import type { Report } from '../../sim/report/report.ts';
import { hangingIndent, type ReportLayout, table } from './layout.ts';

/** The faults and what they changed, and all other actions that changed nothing. */
export function faultLines({ faults, scenario }: Report, layout: ReportLayout): readonly string[] {
  const shown = faults.filter(({ isFault, nothingBecause }) => isFault || nothingBecause !== null);
  if (shown.length === 0) return [];
  const real = shown.filter(({ nothingBecause }) => nothingBecause === null);
  const rows = real.map(({ label, line, struck, changed }) => [
    escapeLine(label),
    line === null ? '' : String(line),
    formatNumber(struck),
    formatNumber(changed),
  ]);
  const head = ['', 'line', 'fired', 'changed'].map((cell) => layout.palette.dim(cell));
  return [
    ...(rows.length === 0 ? [] : table([head, ...rows], ['left', 'right', 'right', 'right'], 2, layout.width)),
    ...shown
      .filter(({ nothingBecause }) => nothingBecause !== null)
      .flatMap((fault) => noEffectLines(fault, scenario.file, layout)),
  ];
}

/** Faults that never happened, and repeated ones without an effect. The timeline has the others. */
export function missedFaultLines({ faults, run, scenario }: Report, layout: ReportLayout): readonly string[] {
  const isMissed = ({ struck, isRandom, everyUs, nothingBecause }: FaultReport) =>
    struck === 0 || ((isRandom || everyUs !== undefined) && nothingBecause !== null);
  const missed = run.ending === 'complete' ? faults.filter(isMissed) : [];
  return missed.flatMap((fault) => noEffectLines(fault, scenario.file, layout));
}

/** For the last line of a report: without any change, the run has tested less than it seems. */
export function noEffectText({ faults, run }: Pick<Report, 'faults' | 'run'>): string {
  const real = faults.filter(({ isFault }) => isFault);
  if (run.ending !== 'complete' || real.length === 0 || real.some(({ nothingBecause }) => nothingBecause === null))
    return '';
  return real.length === 1
    ? ' But the fault changed nothing.'
    : ` But none of the ${real.length} faults changed anything.`;
}

function noEffectLines(
  { label, line, nothingBecause }: FaultReport,
  file: string,
  { palette, width }: ReportLayout,
): readonly string[] {
  const location = line === null ? '' : ` (${file}:${line})`;
  return hangingIndent('! ', `${label}${location} changed nothing: ${nothingBecause}`, 2, width).map(palette.warning);
}
