/**
 * Tables of a run for R, pandas and spreadsheets. The names of their columns need no change there.
 */
import type { Simulation } from '../engine/simulation.ts';
import type { CsvTable } from './csv.ts';
import type { SeriesReport } from './series.ts';
import { buildTranscript } from './transcript.ts';

const REQUESTS = [
  'id',
  'operation',
  'node',
  'start_us',
  'end_us',
  'latency_us',
  'verdict',
  'right',
  'question',
  'answer',
];

/** What clients asked, and which answers they got. The simulation must keep all operations. */
export function requestRows(simulation: Simulation): CsvTable {
  const { lines } = buildTranscript(simulation, { answers: 'all', only: [] });
  const rows = lines.flatMap((line) => {
    if (line.kind !== 'answer') return [];
    const { id, operation, at, startUs, endUs, verdict, good, question, answer } = line;
    const latencyUs = endUs === null ? null : endUs - startUs;
    const right = good === null ? null : String(good);
    return [[id, operation, at, startUs, endUs, latencyUs, verdict, right, question, answer?.text ?? null]];
  });
  return [REQUESTS, ...rows];
}

/** The gauges over time, each in a column. */
export function gaugeRows({ timesUs, values }: SeriesReport): CsvTable {
  const names = Object.keys(values);
  const rows = timesUs.map((us, index) => [us, ...names.map((name) => values[name][index])]);
  return [['time_us', ...names.map(columnName)], ...rows];
}

/** `keys per host` is `keys_per_host`. */
function columnName(name: string): string {
  const plain = name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '_')
    .replace(/^_|_$/g, '');
  return /^\d/.test(plain) ? `n_${plain}` : plain;
}
