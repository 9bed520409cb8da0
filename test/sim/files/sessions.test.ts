/** How the columns of sessions are found, and which times they may have. */
import { describe, expect, test } from 'vitest';
import { parseSessions } from '../../../sim/files/sessions.ts';
import { parseTable } from '../../../sim/files/table.ts';
import { caseNamed, WRITTEN } from '../../support/data-files.ts';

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

test.each([
  ['a,1,0', 1, '1:2: a time after the start of the session'],
  ['a,1,2\na,1.5,3', 1, '2:1: a time after the last session of a'],
  ['a,x,2', 1, '1:1: a time: a duration such as 90s or 1h30m, a number of seconds, or a date such as 2026-12-24 10:00'],
  ['a,1,x', 1, '1:2: a time: a duration such as 90s or 1h30m, a number of seconds, or a date such as 2026-12-24 10:00'],
  ['a,1', 1, '1:1: three columns: participant, up and down; or a first line that names them'],
  ['a,1,2,3,4', 1, '1:3: three columns: participant, up and down; or a first line that names them'],
])('sessions as %j', (text, count, expected) => {
  const wrong: string[] = [];
  parseSessions(parseTable('t', text), 1e9, ({ line }, cell, what) => wrong.push(`${line}:${cell}: ${what}`));
  expect(wrong).toEqual([expected]);
  expect(wrong).toHaveLength(count);
});

test.each([
  ['a start at half a second is no number of sessions', 'a,0.5,9', [500_000, 9_000_000]],
  ['a comment names the columns of a single row', '# down up peer\n9 1 a', [1_000_000, 9_000_000]],
  ['a comment is as wide as the first row', '# down up peer\n9 1 a\n12 11 a late', [1e6, 9e6, 11e6, 12e6]],
  ['a session may last a microsecond', 'a,0,1us', [0, 1]],
])('sessions: %s', (_, text, changesUs) => {
  const { participants } = parseSessions(parseTable('a', text), 100_000_000, () => expect.unreachable());
  expect(participants).toEqual([{ name: 'a', changesUs }]);
});

describe('sessions', () => {
  const HOUR = 3_600_000_000;

  /** `peer-a 600-3600 7200-14000`, or what is wrong. */
  function read(text: string): readonly string[] {
    const wrong: string[] = [];
    const { participants, form } = parseSessions(parseTable('a', text), HOUR, ({ line, cells }, cell, expected) =>
      wrong.push(`${line}: ${cells[cell]}: ${expected}`),
    );
    if (wrong.length > 0) return wrong;
    const spans = participants.map(({ name, changesUs }) =>
      [name, ...changesUs.map((us, index) => (index % 2 === 0 ? `${us / 1e6}-` : String(us / 1e6)))].join(' '),
    );
    return [form, ...spans.map((each) => each.replaceAll('- ', '-'))];
  }

  const KAD = read(caseNamed('kad.csv'));

  test('one in each line', () => {
    expect(KAD.slice(0, 3)).toEqual([
      '6 participants with 10 sessions',
      'peer-a 600-3600 7200-14000',
      'peer-b 300-14000',
    ]);
  });

  test.each(Object.entries(WRITTEN))('%s', (_, write) => {
    expect(read(write(caseNamed('kad.csv')))).toEqual(KAD);
  });

  test.each([
    ['in the form of availability traces', caseNamed('kad.avt')],
    [
      'with names of columns in another order',
      caseNamed('kad.csv')
        .replace(/^(.*),(.*),(.*)$/gm, '$2,$3,$1')
        .replace('up,down,participant', 'Start Time (s),END,Node'),
    ],
  ])('%s', (_, text) => {
    expect(read(text)).toEqual(KAD);
  });

  test.each([
    ['UNIX times', caseNamed('epoch.csv')],
    ['UNIX times in milliseconds', caseNamed('epoch.csv').replace(/\d{10}/g, '$&000')],
    ['events of an archive', caseNamed('event_trace.tab')],
    [
      'dates',
      'm-a,2003-01-01,2003-01-01 01:00\nm-b,01.01.2003 00:00,2003-01-01T02:00:00Z\nm-c,2003-01-01 00:30:00,2003-01-01 02:30+01:00',
    ],
  ])('%s count from the first one', (_, text) => {
    expect(read(text)).toEqual([
      '3 participants with 3 sessions, counted from 2003-01-01 00:00 (UTC)',
      'm-a 0-3600',
      'm-b 0-7200',
      'm-c 1800-5400',
    ]);
  });

  test('without an end lasts as long as the run, and the order of lines does not matter', () => {
    expect(read('a,700,NA\nb,1,2\na,5,60')).toEqual(['2 participants with 3 sessions', 'a 5-60 700-3600', 'b 1-2']);
  });

  test('what is wrong has its place', () => {
    expect(read('a,1,2,3,4\nb,1,2,3,4')[0]).toBe(
      '1: 3: three columns: participant, up and down; or a first line that names them',
    );
    expect(read('a,1,soon')[0]).toMatch(/^1: soon: a time/);
  });
});
