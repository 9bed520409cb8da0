/** How the columns of sessions are found, and which times they may have. */
import { describe, expect, test } from 'vitest';
import { dateText, parseDate, parseUnixTime } from '../../sim/files/dates.ts';
import { parseSessions } from '../../sim/files/sessions.ts';
import { parseTable } from '../../sim/files/table.ts';

const SECOND = 1_000_000;

/** The changes of each participant in seconds, in a run of 100s; or each wrong cell as `line.cell`. */
function read(text: string): readonly string[] {
  const wrong: string[] = [];
  const { participants } = parseSessions(parseTable('a', text), 100 * SECOND, ({ line }, cell, expected) =>
    wrong.push(`${line}.${cell} ${expected}`),
  );
  if (wrong.length > 0) return wrong;
  return participants.map(({ name, changesUs }) => [name, ...changesUs.map((us) => us / SECOND)].join(' '));
}

const TIME = 'a time: a duration such as 90s or 1h30m, a number of seconds, or a date such as 2026-12-24 10:00';
const THREE = 'three columns: participant, up and down; or a first line that names them';

describe('times', () => {
  test.each([
    ['begin at 0', 'a,0,1', ['a 0 1']],
    ['are seconds or durations', 'a,1.5,1m30s', ['a 1.5 90']],
    ['of two sessions may touch', 'a,5,9\na,1,5', ['a 1 5 5 9']],
    ['of two sessions must not overlap', 'a,1,5\na,4,9', ['2.1 a time after the last session of a']],
    ['of a session must differ', 'a,5,5', ['1.2 a time after the start of the session']],
    ['must not be negative', 'a,-1,5', [`1.1 ${TIME}`]],
    ['must not be words', 'a,soon,5\nb,1,late', [`1.1 ${TIME}`, `2.2 ${TIME}`]],
    ['must not be left out', 'peer,up,down\na,1,\nb,1\nc', [`4.1 ${TIME}`, `2.2 ${TIME}`, `3.2 ${TIME}`]],
    ['without an end last to the end of the run', 'a,99,NA', ['a 99 100']],
    ['without an end last a microsecond after the run', 'a,100,NA', ['a 100 100.000001']],
    [
      'count from the earliest date, in any line',
      'a,2026-01-01 00:01,2026-01-01 00:02\nb,2026-01-01,NA\nc,2026-01-01 00:00:30,NA',
      ['a 60 120', 'b 0 100', 'c 30 100'],
    ],
    ['are dates in all lines, or in none', 'a,2026-01-01,2026-01-02\nb,5,9', [`2.1 ${TIME}`]],
  ])('%s', (_, text, expected) => {
    expect(read(text)).toEqual(expected);
  });
});

describe('columns', () => {
  test.each([
    ['have names in any order', 'left,peer,joined\n9,a,1', ['a 1 9']],
    ['may begin with the start', 'start,end,host\n1,9,a', ['a 1 9']],
    ['prefer a name to an id', 'id,name,up,down\n7,a,1,9', ['a 1 9']],
    ['have names in a comment', '# down up peer\n9 1 a\n8 2 b', ['a 1 9', 'b 2 8']],
    ['have no names in a sentence', '# when each peer went up and down\na 1 9', ['a 1 9']],
    ['have no names without the participant', '# who down up\na 1 9', ['a 1 9']],
    ['have no names without the start', '# down x peer\na 1 9', ['a 1 9']],
    ['have no names without the end', '# up x peer\na 1 9', ['a 1 9']],
    ['may begin with the kind of event', 'event_type,node,up,down\n1,a,1,2\n0,a,2,3', ['a 1 2']],
    ['have names in the tenth row', `${'Title,,\n'.repeat(9)}down,up,peer\n9,1,a`, ['a 1 9']],
    ['may count the sessions of a line', 'a 1 1 2\nb 2 1 2 3 4', ['a 1 2', 'b 1 2 3 4']],
    ['must count them rightly', 'a 1 1 2\nb 2 1 2', [`1.3 ${THREE}`, `2.3 ${THREE}`]],
    ['must count at least one', 'a 0', [`1.1 ${THREE}`]],
    ['may have spaces and commas in one line', 'a 1,9\nb,2 8', ['a 1 9', 'b 2 8']],
    ['may have names with spaces', 'my laptop,1,9', ['my laptop 1 9']],
  ])('%s', (_, text, expected) => {
    expect(read(text)).toEqual(expected);
  });

  test('have no names after the tenth row', () => {
    expect(read(`${'Title,,\n'.repeat(10)}down,up,peer\n9,1,a`)[0]).toBe(`1.1 ${TIME}`);
  });
});

describe('a date', () => {
  test.each([
    '1970-01-01 00:00',
    '1972-02-29 23:59',
    '1999-12-31 23:59',
    '2000-01-01 00:00',
    '2000-02-29 01:02',
    '2000-03-01 00:00',
    '2026-11-30 12:00',
    '2026-12-01 00:00',
    '2100-03-01 00:00',
    '2401-01-01 00:00',
  ])('%s is that of the calendar', (text) => {
    const us = Date.parse(`${text.replace(' ', 'T')}Z`) * 1_000;
    expect([parseDate(text), dateText(us)]).toEqual([us, text]);
  });

  test.each([
    ['1970-01-02', 86_400],
    ['2.1.1970', 86_400],
    ['1970/1/1 1:02:03,5', 3_723.5],
    ['1970-01-01T05:30+05:30', 0],
    ['1970-01-01T00:00-0130', 5_400],
    ['1970-01-01 00:01 UTC', 60],
  ])('%s is %d seconds after 1970', (text, seconds) => {
    expect(parseDate(text)).toBe(seconds * SECOND);
  });

  test.each([
    [99_999_999, null],
    [100_000_000, 1e14],
    [99_999_999_999, 99_999_999_999_000_000],
    [100_000_000_000, 1e14],
    [Number.NaN, null],
  ])('is a large number of seconds, or a very large one of milliseconds: %d', (number, us) => {
    expect(parseUnixTime(number)).toBe(us);
  });
});
