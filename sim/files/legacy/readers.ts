/** The readers of version 0.4, with the signatures of today's. They know no names and no settings. */
import type { Delays } from '../delays.ts';
import type { Topology } from '../graph.ts';
import type { DelayOptions } from '../options.ts';
import { refuse } from '../reading.ts';
import type { Sessions } from '../sessions.ts';
import { parseDelays as parseOldDelays } from './delays.ts';
import { parseGraph } from './graph.ts';
import { parseSessions as parseOldSessions } from './sessions.ts';
import { parseTable } from './table.ts';

const UNITS_US = { ns: 0.001, us: 1, ms: 1_000, s: 1_000_000, km: 5 };

export function parseDelays(text: string, options: DelayOptions = {}): Delays {
  const unitUs = UNITS_US[options.unit ?? 'ms'] / (options['round-trip'] ? 2 : 1);
  const delays = withinStack(() => parseOldDelays('', text, 3_600_000_000 / unitUs));
  if ('found' in delays) refuse(delays);
  const { size, values, form } = delays;
  const delaysUs = Uint32Array.from(values, (value) => Math.round(value * unitUs));
  return { size, delaysUs, names: [], form, warnings: [] };
}

export function parseTopology(text: string): Topology {
  const graph =
    withinStack(() => parseGraph('', text)) ??
    refuse({ found: 'no graph', expected: 'two nodes in each line, GML, GraphML or BRITE' });
  return { links: graph.links.map(({ ends }) => ends), names: [], form: graph.form, warnings: [] };
}

export function parseSessions(text: string, endUs: number): Sessions {
  const table = parseTable('', text);
  if (table.rows.length === 0) refuse({ found: 'no rows', expected: 'a table' });
  const sessions = parseOldSessions(table, endUs, (row, cell, expected) => refuse({ row, cell, expected }));
  return { ...sessions, warnings: [] };
}

/** These readers are recursive. */
function withinStack<T>(parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (error instanceof RangeError) refuse({ found: 'deep nesting', expected: 'a graph with a few levels' });
    throw error;
  }
}
