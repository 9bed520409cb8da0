/** How the columns of sessions are found, and which times they may have. */
import { describe, expect, test } from 'vitest';
import type { SessionOptions } from '../../../sim/files/options.ts';
import { parseSessions } from '../../../sim/files/sessions.ts';
import { outcomeOf, sample } from './outcome.ts';

const SECOND = 1_000_000;

/** The changes of each participant in seconds, in a run of 100s: `a 0 60, b 5 9`. */
function read(text: string, options?: SessionOptions): string {
  return outcomeOf(() =>
    parseSessions(text, 100 * SECOND, options)
      .participants.map(({ name, changesUs }) => [name, ...changesUs.map((us) => us / SECOND)].join(' '))
      .join(', '),
  );
}

describe('a session of a minute', () => {
  test.each([
    ['in seconds', 'a,0,60'],
    ['in durations', 'a,0,1m'],
    ['with names in any order', 'left,peer,joined\n60,a,0'],
    ['with an uptime beside its start', 'peer,uptime,session_start,session_end\na,60,0,60'],
    ['with a name and an id', 'id,name,up,down\n7,a,0,60'],
    ['with names in a comment', '# down up peer\n60 0 a'],
    ['below a sentence', '# when each peer went up and down\na 0 60'],
    ['below a title', 'Sessions,,\n,,\na,0,60'],
    ['with spaces and commas', 'a 0,60'],
    ['with the index of pandas', ',peer,start,end\n0,a,0,60'],
    ['with the row numbers of R', '"peer" "start" "end"\n"1" "a" 0 60'],
    ['with a line break in another cell', 'peer,note,start,end\na,"two\nlines",0,60'],
    ['above a total', 'peer,start,end\na,0,60\nTotal,0,60'],
    ['with a duration', 'peer,start,duration (min)\na,2026-01-01 10:00,1'],
    ['with a unit in the header', 'node,start (ms),end (ms)\na,0,60000'],
    ['with a unit in the names', 'node,start_us,end_us\na,0,60000000'],
    ['in UNIX seconds', 'a,1634551200,1634551260'],
    ['in UNIX milliseconds', 'a,1634551200000,1634551260000'],
    ['in UNIX microseconds', 'a,1634551200000000,1634551260000000'],
    ['in UNIX nanoseconds', 'a,1634551200000000000,1634551260000000000'],
    ['of PostgreSQL', 'peer_id,started_at,ended_at\na,2021-10-18 10:00:00+00,2021-10-18 12:01:00+02'],
    ['of a German spreadsheet', 'a;01.02.2026 10:00;01.02.2026 10:01'],
    ['with the names of months', 'a,14 Mar 2026 10:00:00,14 Mar 2026 10:01:00'],
    ['with the month first', 'Sessions\na;Mar 14, 2026 10:00;Mar 14, 2026 10:01'],
    ['of an American spreadsheet', 'a,10/18/2021 11:59 AM,10/18/2021 12:00 PM'],
  ])('%s', (_, text) => {
    expect(read(text)).toBe('a 0 60');
  });
});

test.each([
  ['may touch, in any order', 'a,5,9\na,1,5', 'a 1 5 5 9'],
  ['without an end last as long as the run', 'a,1,NA\nb,2,\nc,3,infinity', 'a 1 100, b 2 100, c 3 100'],
  ['without an end may lack their last tab', 'peer\tup\tdown\na\t1\t2\nb\t2', 'a 1 2, b 2 100'],
  ['count from the earliest date', 'a,2026-01-01 00:01,2026-01-01 00:02\nb,2026-01-01,NA', 'a 60 120, b 0 100'],
  ['with a unit are no UNIX times', 'peer,up (ms),down (ms)\na,200000000,300000000', 'a 200000 300000'],
  ['may be counted in a line', 'a 1 1 2\nb 2 1 2 3 4\nc 0', 'a 1 2, b 1 2 3 4'],
  ['may be events of an archive', sample('event_trace.tab'), 'm-a 0 3600, m-b 0 7200, m-c 1800 5400'],
])('sessions %s', (_, text, sessions) => {
  expect(read(text)).toBe(sessions);
});

test('the report says how they were read', () => {
  expect(parseSessions('peer,up,down\na,1041379200000,', SECOND).form).toBe(
    '1 participant with 1 session, counted from 2003-01-01 00:00 (UTC); header in line 1; numbers in ms; 1 session without an end',
  );
});

test.each<[string, string, SessionOptions]>([
  ['unknown names', 'nodo,inicio,fin\na,0,60', { columns: { participant: 'nodo', up: 'inicio', down: 'fin' } }],
  ['two starts', 'peer,join,start,end\na,5,0,60', { columns: { up: 'start' } }],
  ['four columns without names', '7,a,0,60', { columns: { participant: 2, up: 3, down: 4 } }],
  ['dates of two countries', 'a,01/02/2026 23:59,02/02/2026 00:00', { dates: 'day-first' }],
  ['the dates of a spreadsheet', 'a,46024.5,46024.50069444444', { unit: 'd' }],
  ['numbers that grow into UNIX times', 'a,0,60000000000', { unit: 'ns' }],
])('%s are refused, until a setting decides', (_, text, options) => {
  expect(read(text)).toMatch(new RegExp(`^refused in line 1: .*\`${Object.keys(options)[0]}`));
  expect(read(text, options)).toBe('a 0 60');
});

test.each([
  ['a,1,5\na,4,9', 'line 2: 4; expected a time after the last session of a, which is in line 1'],
  ['a,5,5', 'line 1: 5; expected a time after the start'],
  ['a,-1,5', 'line 1: -1; expected a time'],
  ['a,1,2\nb,1,late', 'line 2: late; expected a time'],
  ['a,2026-01-01,2026-01-02\nb,5,9', 'line 2: 5; expected a date'],
  ['peer,up,down\na,1,2\n,3,4', 'line 3: ; expected the name'],
  ['peer,up,down\na,1', 'line 2: ; expected the end'],
  ['a 1 1 2\nb 2 1 2', 'line 2: 2; expected the number of sessions'],
  ['event_type,node,up,down\nup,a,1,2', 'line 2: up; expected the type'],
])('%j is refused with its cause', (text, cause) => {
  expect(read(text)).toContain(`refused in ${cause}`);
});

test('names that differ only in case are refused with both lines, until `exact-names` is set', () => {
  expect(read('ana,0,1\nANA,2,3')).toMatch(/^refused in line 2: "ANA", and "ana" in line 1.*`exact-names: true`/);
  expect(read('ana,0,1\nANA,2,3', { 'exact-names': true })).toBe('ana 0 1, ANA 2 3');
});

test.each([30, 120])('a missing end before the next session is refused with both lines, in a run of %is', (seconds) => {
  const text = 'user,start,end\nana,0,\nbob,0,100\nana,40,50';
  const outcome = outcomeOf(() => parseSessions(text, seconds * SECOND).form);
  expect(outcome).toMatch(/^refused in line 2: .* in line 4; `end-at-next: true`/);
  expect(read(text, { 'end-at-next': true })).toBe('ana 0 40 40 50, bob 0 100');
});

describe('one event on each line', () => {
  test.each<[string, string, SessionOptions?]>([
    ['0,a,join\n5,b,join\n60,a,leave', 'a 0 60, b 5 100'],
    ['a DOWN 1m\na UP 0\na UP 70', 'a 0 60 70 100'],
    ['event,node,time (ms),note\njoin,7,1000,x\nleave,7,2000,y', '7 1 2'],
    ['# time peer event\n9 7 leave', '7 0 9'],
    ['Mar 14 2026 10:00,a,join\nMar 14 2026 10:01,a,leave', 'a 0 60'],
    ['7,1,join', '7 1 100', { columns: { time: 2 } }],
    ['2026-12-24 10:00,a,join\n2026-12-24 10:01,b,leave', 'a 0 100, b 0 60'],
    ['peer,up,down,reason\na,0,60,leave', 'a 0 60'],
  ])('%j is %s', (text, changes, options) => {
    expect(read(text, options)).toBe(changes);
  });

  test.each([
    ['7,1,join', /line 1.*columns/],
    ['0,a,join\n5,a,join', /line 2.*a is up since line 1/],
    ['1,a,leave\n5,a,crash', /line 2.*a is down since line 1/],
    ['0,a,join\n5,a,sleep', /line 2: sleep.*join, leave or crash/],
    ['0,a,join\nsoon,a,leave', /line 2: soon/],
    ['soon,a,leave\n5,a,join', /line 1: soon/],
    ...['n/a,a,crash', ',a,crash', '-5,a,crash', 'x,a,y', '1,a'].map((row) => [
      `time,node,event\n${row}\n5,b,leave`,
      /line 2/,
    ]),
  ])('%j is refused', (text, error) => {
    expect(read(text)).toMatch(error);
  });
});

test('a trace may have only one event', () => {
  expect(read('time,node,online\n5,b,down')).toBe('b 0 5');
});

describe('a table with a column of states', () => {
  const table = (name: string, ...states: string[]) =>
    `node,start,end,${name}\na,0,60,${states[0]}\na,60,70,${states[1]}\nb,0,90,${states[1]}`;

  test.each([
    ['state', 'up', 'down'],
    ['Node Status', 'Online', 'OFFLINE'],
    ['type', 'uptime', 'outage'],
    ['available', '1', '0'],
    ['is_up', 'True', 'False'],
    ['is_down', 'no', 'yes'],
  ])('%s: a period that is %s is a session, and one that is %s is none', (...column) => {
    expect(read(table(...column))).toBe('a 0 60, b');
  });

  test.each([
    ['status', 'ok', 'running'],
    ['status', '1', '1'],
    ['status', 'left', 'crashed'],
    ['end_reason', 'crash', 'offline'],
    ['files', '1', '0'],
  ])('%s with %s and %s has only sessions', (...column) => {
    expect(read(table(...column))).toBe('a 0 60 60 70, b 0 90');
  });

  test.each([
    ['an unknown state', table('state', 'degraded', 'down')],
    ['numbers that may be exit codes', table('status', '1', '0')],
    ['only outages', table('state', 'down', 'down')],
    ['an outage within a session', 'node,start,end,state\na,0,60,up\na,10,20,down'],
  ])('is refused with %s', (_, text) => {
    expect(read(text)).toMatch(/^refused in line \d/);
  });

  const withGap = (name: string, up: string, down: string) => `node,start,end,${name}\na,0,60,${up}\na,65,70,${down}`;

  test.each([
    ['failed', withGap('failed', 'false', 'true'), 'a 0 60 65 70', 'a 0 60'],
    ['vpn', withGap('vpn', 'on', 'off'), 'a 0 60 65 70', 'a 0 60'],
    ['active', 'node,start,end,active\na,0,60,false\na,65,,true', 'a 0 60 65 100', 'a 65 100'],
    ['status', 'node,start,end,status\na,0,60,offline\nb,5,NA,online', 'a 0 60, b 5 100', 'a, b 5 100'],
  ])('is refused with the doubtful column `%s`, until `states` decides', (name, text, sessions, states) => {
    expect(read(text)).toMatch(new RegExp(`^refused .*"${name}".*\`states`));
    expect([false, true].map((states) => read(text, { states }))).toEqual([sessions, states]);
  });

  test.each([
    ['a doubtful column without gaps', table('failed', 'false', 'true'), {}],
    ['a clear column with gaps', withGap('state', 'online', 'offline'), {}],
    ['explicit `columns`', withGap('available', '1', '0'), { columns: { participant: 1, up: 2, down: 3 } }],
  ])('has downtime with %s', (_, text, options) => {
    expect(read(text, options)).toMatch(/^a 0 60(, b)?$/);
  });

  test('is refused if `states: true` finds no states', () => {
    expect(read(table('estado', 'activo', 'caído'), { states: true })).toMatch(/^refused in line 1: no states/);
  });

  test('counts its dates from the first period, also if that is downtime', () => {
    const text = 'node,start,end,state\na,1634551200,1634551210,down\na,1634551210,1634551260,up';
    expect(read(text)).toBe('a 10 60');
  });

  const MONITOR = 'node,state,start,end\na,up,0,10\na,up,10,20\na,up,20,30';

  test.each([
    [`${MONITOR}\na,down,30,40\na,up,40,50\na,up,50,`, {}, 'a 0 30 40 100'],
    [`${MONITOR}\na,up,40,50`, {}, 'a 0 30 40 50'],
    [table('state', 'up', 'up'), {}, 'a 0 70, b 0 90'],
    [table('available', '1', 'true'), {}, 'a 0 70, b 0 90'],
    [MONITOR, { states: false }, 'a 0 10 10 20 20 30'],
    [MONITOR.replaceAll('up', 'ok'), {}, 'a 0 10 10 20 20 30'],
    ['a,0,10\na,10,20', {}, 'a 0 10 10 20'],
  ])('joins only adjacent periods of uptime: %j with %j', (text, options, changes) => {
    expect(read(text, options)).toBe(changes);
  });

  test('is refused if its periods seem to include their ends, until `inclusive-ends` decides', () => {
    const text = `${MONITOR}\na,up,31,40`;
    expect(read(text)).toMatch(/^refused in line 4: .* in line 5.*`inclusive-ends/);
    expect([true, false].map((each) => read(text, { 'inclusive-ends': each }))).toEqual(['a 0 40', 'a 0 30 31 40']);
    expect(read(`${MONITOR}\na,down,30,31\na,up,31,40`)).toBe('a 0 30 31 40');
  });
});
