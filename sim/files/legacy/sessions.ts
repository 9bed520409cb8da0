/**
 * Measured sessions: which participant was up, and when. Tables have them in three forms:
 *
 * - `participant,up,down`: one session per line; the columns may have other names and positions.
 * - `peer-a 2 600 3600 7200 14000`: one participant per line, with the number of its sessions and
 *   their times.
 * - `# … node_name event_type event_start_time event_end_time`: events of an archive, some of which
 *   are sessions.
 */

import { groupBy, indices } from '../../base/collections.ts';
import { counted } from '../../base/format.ts';
import { parseDuration } from '../../scenario/language/quantities.ts';
import { dateText, parseDate, parseUnixTime } from './dates.ts';
import { isEmpty, normalizeColumnName, parseNumber, type Table, type TableRow } from './table.ts';

export interface Sessions {
  /** In the order of their first lines. */
  readonly participants: readonly { readonly name: string; readonly changesUs: readonly number[] }[];
  /** For the report: `6 participants with 10 sessions`. */
  readonly form: string;
}

/** Reports a wrong cell. */
type ReportCell = (row: TableRow, cell: number, expected: string) => void;

interface Session {
  readonly row: TableRow;
  readonly name: string;
  /** The cells with its times. */
  readonly up: number;
  readonly down: number;
}

const TIME = 'a time: a duration such as 90s or 1h30m, a number of seconds, or a date such as 2026-12-24 10:00';

/** @param endUs when the sessions end that have no end in the table. */
export function parseSessions(table: Table, endUs: number, wrong: ReportCell): Sessions {
  const sessions = findSessions(table, wrong);
  const firstUs = firstDateOf(sessions);
  const begun = sessions.flatMap((session) => {
    const upUs = parseTime(session.row.cells[session.up], firstUs);
    if (upUs === null) wrong(session.row, session.up, TIME);
    return upUs === null ? [] : [{ ...session, upUs }];
  });
  const participants = [...groupBy(begun, ({ name }) => name)].map(([name, its]) => {
    const changesUs: number[] = [];
    for (const { row, up, down, upUs } of its.sort((a, b) => a.upUs - b.upUs)) {
      const end = row.cells[down] ?? '';
      const downUs = isEmpty(end) && end !== '' ? Math.max(endUs, upUs + 1) : parseTime(end, firstUs);
      if (upUs < (changesUs.at(-1) ?? 0)) wrong(row, up, `a time after the last session of ${name}`);
      else if (downUs === null) wrong(row, down, TIME);
      else if (downUs <= upUs) wrong(row, down, 'a time after the start of the session');
      else changesUs.push(upUs, downUs);
    }
    return { name, changesUs };
  });
  const from = firstUs === null ? '' : `, counted from ${dateText(firstUs)} (UTC)`;
  const form = `${counted(participants.length, 'participant')} with ${counted(sessions.length, 'session')}${from}`;
  return { participants, form };
}

/** Dates and UNIX times count from the first one; null if the table has none. */
function firstDateOf(sessions: readonly Session[]): number | null {
  let firstUs: number | null = null;
  for (const { row, up } of sessions) {
    const us = parseAbsoluteTime(row.cells[up] ?? '');
    if (us !== null && (firstUs === null || us < firstUs)) firstUs = us;
  }
  return firstUs;
}

function parseAbsoluteTime(cell: string): number | null {
  return parseDate(cell) ?? parseUnixTime(parseNumber(cell));
}

function parseTime(cell = '', firstUs: number | null): number | null {
  if (firstUs !== null) {
    const us = parseAbsoluteTime(cell);
    return us === null ? null : us - firstUs;
  }
  const seconds = parseNumber(cell);
  return Number.isNaN(seconds) ? parseDuration(cell) : parseDuration(`${seconds}s`);
}

function findSessions(table: Table, wrong: ReportCell): readonly Session[] {
  const { rows } = table;
  const named = namedColumns(table);
  if (named !== null) {
    const { name, up, down, kind, start } = named;
    return rows
      .slice(start)
      .filter(({ cells }) => kind < 0 || cells[kind] === AVAILABLE)
      .map((row) => ({ row, name: row.cells[name], up, down }));
  }
  if (rows.every(({ cells }) => cells.length >= 4 && cells.length === 2 + 2 * Number(cells[1]))) {
    return rows.flatMap((row) =>
      indices(Number(row.cells[1])).map((i) => ({ row, name: row.cells[0], up: 2 + 2 * i, down: 3 + 2 * i })),
    );
  }
  return rows.flatMap((row) => {
    // Spaces and commas may separate the cells of one line.
    const cells = row.cells.length < 3 ? row.cells.flatMap((cell) => cell.split(/[\s,]+/)) : row.cells;
    if (cells.length === 3) return [{ row: { ...row, cells }, name: cells[0], up: 1, down: 2 }];
    const expected = 'three columns: participant, up and down; or a first line that names them';
    wrong({ ...row, cells }, Math.min(cells.length - 1, 3), expected);
    return [];
  });
}

/** The event type with which archives mark a host as available. */
const AVAILABLE = '1';

const NAME_COLUMNS = [
  'nodename',
  'participant',
  'peer',
  'node',
  'host',
  'machine',
  'user',
  'name',
  'nodeid',
  'peerid',
  'id',
];
const UP = /^(up|start|begin|from|join|joined|login|arrival|connect(ed)?)(time|at)?$|^event(start|begin)time$/;
const DOWN = /^(down|end|stop|until|to|leave|left|logout|departure|disconnect(ed)?)(time|at)?$|^event(end|stop)time$/;
/** Title rows may precede the header. */
const MAX_TITLE_ROWS = 10;

/**
 * Finds the line that names the columns: a comment of the same length, or one of the first rows.
 */
function namedColumns({ comments, rows }: Table) {
  const width = rows[0]?.cells.length;
  const lines = [
    ...comments.filter((cells) => cells.length === width).map((cells) => ({ cells, start: 0 })),
    ...rows.slice(0, MAX_TITLE_ROWS).map(({ cells }, index) => ({ cells, start: index + 1 })),
  ];
  for (const { cells, start } of lines) {
    const names = cells.map(normalizeColumnName);
    const name = names.indexOf(NAME_COLUMNS.find((each) => names.includes(each)) ?? 'none');
    const [up, down] = [UP, DOWN].map((pattern) => names.findIndex((each) => pattern.test(each)));
    if (name >= 0 && up >= 0 && down >= 0) return { name, up, down, kind: names.indexOf('eventtype'), start };
  }
  return null;
}
