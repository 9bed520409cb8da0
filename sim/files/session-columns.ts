/**
 * Finds the sessions in a table, which has one of three forms:
 *
 * - `participant,up,down`: one session per line; the columns may have other names and positions.
 * - `peer-a 2 600 3600 7200 14000`: one participant per line, with the number of its sessions and
 *   their times.
 * - `# … node_name event_type event_start_time event_end_time`: events of an archive, some of which
 *   are sessions.
 */
import { indices } from '../base/collections.ts';
import { counted } from '../base/format.ts';
import {
  type Body,
  belowHeader,
  checkUnnamedColumns,
  checkWidths,
  findColumn,
  findHeader,
  hasColumn,
  type NameTests,
  withoutTitles,
} from './columns.ts';
import { isDate } from './dates.ts';
import { wordsOf } from './names.ts';
import type { SessionOptions } from './options.ts';
import { type Notes, type Row, refuse } from './reading.ts';
import { countFilled, type Table, widthOf } from './table.ts';
import { parseUnit } from './units.ts';

export interface SessionCells {
  readonly row: Row;
  /** The indices of its cells. */
  readonly name: number;
  readonly up: number;
  readonly down: number;
}

export interface SessionTable {
  readonly header: Row | undefined;
  readonly sessions: readonly SessionCells[];
  /** Whether `down` has the length of the session, and not its end. */
  readonly hasDurations: boolean;
}

/** Tests a name without its unit and punctuation: `Start Time (ms)` is `starttime`. */
export const named = (pattern: string) => (name: string) =>
  new RegExp(`^(${pattern})$`).test(
    wordsOf(name)
      .filter((word, at) => at === 0 || !parseUnit(word))
      .join(''),
  );

const time = (words: string): NameTests => [
  named(`(?!(up|down)time)(${words})(time|at)?|event(${words})time`),
  named(`(?!(up|down)time)(session)?(${words})(time|at|date|timestamp|ts|utc)?`),
  // Beside a better name, `uptime` is a duration.
  named(`(${words})time`),
];

const NAMES = {
  participant:
    'nodename participant peer node host machine user name nodeid peerid (host|peer|user)name (host|user|client|participant)id client id'
      .split(' ')
      .map(named),
  up: time('up|start|started|begin|from|join|joined|login|arrival|connect|connected|online|firstseen'),
  down: time(
    'down|end|ended|stop|stopped|until|to|leave|left|logout|departure|disconnect|disconnected|offline|lastseen',
  ),
  duration: [named('(session)?(duration|length)')],
};

export const PARTICIPANT: NameTests = NAMES.participant;

const COLUMNS = '`columns: { participant: …, up: …, down: … }`';

export function findSessions(table: Table, options: SessionOptions, notes: Notes): SessionTable {
  const body = splitHeader(table, options);
  const { header, rows } = body;
  if (header !== undefined) notes.add(`header in line ${header.line}`);
  if (header === undefined && options.columns === undefined)
    return { header, sessions: findWithoutNames(rows, table), hasDurations: false };
  checkWidths(body);
  const names = header?.cells ?? [];
  const { columns = {} } = options;
  const find = (role: keyof typeof NAMES) => findColumn({ names, header }, role, columns[role], NAMES[role]);
  const end = columns.duration === undefined ? find('down') : -1;
  const duration = end < 0 ? find('duration') : -1;
  const found = [find('participant'), find('up'), Math.max(end, duration)];
  // With `header: true`, three columns of any names are in the usual order.
  const isUsual =
    (header === undefined || (options.header === true && widthOf(header) === 3)) &&
    found.every((cell, at) => cell < 0 || cell === at);
  const [name, up, down] = isUsual ? [0, 1, 2] : found;
  if (Math.min(name, up, down) < 0) {
    const lacking = ['participant', 'up', 'down'].filter((_, at) => found[at] < 0).join(', ');
    refuse({
      row: header ?? rows[0],
      found: `no column for: ${lacking}`,
      expected: 'a header that names them',
      setting: COLUMNS,
    });
  }
  checkUnnamedColumns(body, [name, up, down], ['participant', 'up', duration < 0 ? 'down' : 'duration'], options);
  const sessions = keepSessions(body, notes).map((row) => ({ row, name, up, down }));
  // Editors remove tabs at the end of a line.
  const short = table.separator === '\t' ? undefined : sessions.find(({ row }) => row.cells.length <= down);
  if (short !== undefined)
    refuse({ row: short.row, cell: down, expected: 'the end of the session, or NA if it has none' });
  return { header, sessions, hasDurations: duration >= 0 };
}

/** The table below a header that names the participant and both ends of a session, or null. */
export function findSessionHeader(table: Table, { columns = {} }: SessionOptions): Body | null {
  const has = (names: readonly string[], role: keyof typeof NAMES) => hasColumn(names, columns[role], NAMES[role]);
  return findHeader(
    table,
    (names) => has(names, 'participant') && has(names, 'up') && (has(names, 'down') || has(names, 'duration')),
  );
}

function splitHeader(table: Table, options: SessionOptions): Body {
  const { header } = options;
  const rows = withoutTitles(table.rows);
  if (header === false) return { header: undefined, rows };
  const known = findSessionHeader(table, options);
  if (known !== null) return known;
  if (header === true || table.hasRule) return belowHeader(rows, table);
  // Each session has a time.
  const first = rows.findIndex(
    ({ cells }) =>
      cells.slice(1).some((cell) => /^[+-]?[.,]?\d/.test(cell) || isDate(cell)) || /[\s,]\d/.test(cells[0]),
  );
  const above = rows[first - 1];
  const isHeader =
    above !== undefined &&
    countFilled(above) > 1 &&
    Math.abs(above.cells.length - rows[first].cells.length) <= (table.separator === ' ' ? 0 : 1);
  return isHeader
    ? belowHeader(rows.slice(first - 1), table)
    : { header: undefined, rows: rows.slice(Math.max(first, 0)) };
}

/** In an archive of events, the type 1 means that a host is available. */
function keepSessions({ header, rows }: Body, notes: Notes): readonly Row[] {
  const type = header?.cells.findIndex(named('eventtype')) ?? -1;
  if (type < 0) return rows;
  const row = rows.find(({ cells }) => !/^\d+$/.test(cells[type] ?? ''));
  if (row !== undefined)
    refuse({ row, cell: type, expected: 'the type of an event: 1 for a session, or another number' });
  const sessions = rows.filter(({ cells }) => cells[type] === '1');
  if (sessions.length < rows.length) notes.add(`without ${counted(rows.length - sessions.length, 'other event')}`);
  return sessions;
}

function findWithoutNames(rows: readonly Row[], { separator }: Table): readonly SessionCells[] {
  const isCounted = (row: Row) => /^\d+$/.test(row.cells[1] ?? '') && widthOf(row) === 2 + 2 * Number(row.cells[1]);
  const countedRows = rows.filter((row) => isCounted(row) && widthOf(row) > 2);
  if (countedRows.length > 0 && 2 * rows.filter(isCounted).length >= rows.length) {
    return rows.flatMap((row) => {
      if (!isCounted(row))
        refuse({
          row,
          cell: 1,
          expected: 'the number of sessions in this line, each with a start and an end',
          setting: COLUMNS,
        });
      return indices(Number(row.cells[1])).map((at) => ({ row, name: 0, up: 2 + 2 * at, down: 3 + 2 * at }));
    });
  }
  return rows.map((given) => {
    // Spaces and commas may separate the cells of one line.
    const isMixed = given.cells.length < 3 && separator !== '\t';
    const row = isMixed ? { ...given, cells: given.cells.flatMap((cell) => cell.split(/[\s,]+/)) } : given;
    if (widthOf(row) > 3 || row.cells.length < (separator === '\t' ? 2 : 3)) {
      const found = `${counted(widthOf(row), 'column')} without names`;
      refuse({ row, found, expected: 'three: participant, up and down', setting: COLUMNS });
    }
    return { row, name: 0, up: 1, down: 2 };
  });
}
