/** The small texts and rules that many commands share. */
import { describe, expect, test } from 'vitest';
import { examples } from '../../cli/commands/command.ts';
import { parseInteger } from '../../cli/commands/options.ts';
import { incompleteLines } from '../../cli/files/incomplete.ts';
import { describeError, describeWriteFailure, InputError, toInputError } from '../../cli/shell/errors.ts';
import { exitAfter, exitFor } from '../../cli/shell/exit-code.ts';
import { costLine, timeLeft } from '../../cli/shell/progress.ts';
import { bar, StatusLine } from '../../cli/shell/status-line.ts';
import { isColoured, paletteFor } from '../../cli/shell/terminal.ts';
import { commandName, resolveUserPath } from '../../cli/shell/user.ts';
import { formatFlow, formatFlowWithin } from '../../cli/text/flow-style.ts';
import { hangingIndent, paragraph, table, widthFor } from '../../cli/text/layout.ts';
import { SetupError } from '../../sim/index.ts';
import { withColourNames } from '../support/cli/colours.ts';

const sink = (isTerminal: boolean, columns = 80) => ({ write: () => {}, isTerminal, columns });

test.each([
  [sink(false, 200), 80],
  [sink(true, 40), 60],
  [sink(true, 100), 100],
  [sink(true, 200), 120],
])('a report in %o has %i columns', (out, width) => {
  expect(widthFor(out)).toBe(width);
});

test('text has at least 20 columns, however far it is indented', () => {
  const text = 'one two three four five six';
  expect(paragraph(text, 10, 12)).toEqual(['          one two three four', '          five six']);
  expect(hangingIndent('mark: ', text, 8, 12)).toEqual(['        mark: one two three four', '              five six']);
  expect(hangingIndent('mark: ', '', 0, 80)).toEqual(['mark: ']);
});

test('rows may be shorter than others', () => {
  expect(table([['a'], ['b', '1']], ['left', 'right'], 1, 80)).toEqual([' a', ' b  1']);
  expect(table([['a long name']], ['left'], 0, 4)).toEqual(['a long name']);
});

describe('colours', () => {
  test.each([
    [true, true, {}, true],
    [false, true, {}, false],
    [true, false, {}, false],
    [true, true, { TERM: 'dumb' }, false],
    [true, true, { NO_COLOR: '' }, true],
    [true, true, { NO_COLOR: '1' }, false],
    [true, true, { npm_config_color: '' }, false],
    [true, true, { npm_config_color: 'false' }, false],
    [true, true, { npm_config_color: 'always' }, true],
    [false, true, { FORCE_COLOR: '1' }, true],
    [false, true, { FORCE_COLOR: '' }, true],
    [true, true, { FORCE_COLOR: '0' }, false],
    [false, true, { FORCE_COLOR: 'false' }, false],
    [false, false, { FORCE_COLOR: '1' }, false],
  ])('on a terminal: %s, wanted: %s, with %o: %s', (isTerminal, wanted, env, expected) => {
    expect(isColoured(sink(isTerminal), wanted, env)).toBe(expected);
  });

  test('end where their text ends', () => {
    const { heading, good, bad, warning, dim } = paletteFor(sink(true), true, {});
    const text = heading('a') + good('b') + bad('c') + warning('d') + dim('e');
    expect(withColourNames(text)).toBe('<heading>a</><good>b</><bad>c</><warning>d</><dim>e</>');
    expect(text).toBe(
      '\u001b[1ma\u001b[22m\u001b[32mb\u001b[39m\u001b[31mc\u001b[39m\u001b[33md\u001b[39m\u001b[2me\u001b[22m',
    );
  });
});

test.each([
  [0, '0 s'],
  [1_001, '2 s'],
  [9_999, '10 s'],
  [10_000, '10 s'],
  [119_400, '119 s'],
  [119_500, '2 min'],
  [3_600_000, '60 min'],
])('%i ms are left: %s', (ms, text) => {
  expect(timeLeft(ms)).toBe(text);
});

test.each([
  [0.4, '0 ms'],
  [999, '999 ms'],
  [1_000, '1.0 s'],
  [9_949, '9.9 s'],
  [10_000, '10 s'],
])('a run took %d ms: %s', (ms, text) => {
  expect(costLine({ nowUs: 0, events: 1 }, ms)).toContain(`in ${text}: 1 event, `);
});

test('a bar is full at the end', () => {
  expect([0, 0.5, 0.99, 1].map(bar)).toEqual([
    '[                        ]',
    '[############            ]',
    '[####################### ]',
    '[########################]',
  ]);
});

/** When a status line writes, if it may do so at each millisecond. */
function writtenAt(isTerminal: boolean, untilMs: number, ...limits: readonly number[]): readonly number[] {
  const times: number[] = [];
  let nowMs = 0;
  const err = { ...sink(isTerminal), write: () => void times.push(nowMs) };
  const line = new StatusLine({ err, nowMs: () => nowMs }, ...limits);
  for (; nowMs <= untilMs; nowMs++) line.show(() => 'text');
  return times;
}

test('a status line is updated ten times a second, and elsewhere written ever less often', () => {
  expect(writtenAt(true, 350)).toEqual([100, 200, 300]);
  expect(writtenAt(false, 100_000)).toEqual([]);
  expect(writtenAt(false, 100, 10, 40)).toEqual([10, 30, 70]);
  expect(writtenAt(false, 35, 10)).toEqual([10, 20, 30]);
});

test('errors of the operating system are told in words', () => {
  const codes = `ENOENT ENOTDIR EISDIR EACCES EPERM ENOSPC EROFS EMFILE EEXIST EIO EDQUOT EFBIG EPIPE ECONNREFUSED
    ENOTFOUND EAI_AGAIN`.split(/\s+/);
  expect(codes.map((code) => `${code}: ${describeError({ code })}`)).toMatchInlineSnapshot(`
    [
      "ENOENT: there is no such file",
      "ENOTDIR: there is no such file",
      "EISDIR: it is a directory",
      "EACCES: permission denied",
      "EPERM: permission denied",
      "ENOSPC: no space left on the device",
      "EROFS: the file system is read-only",
      "EMFILE: too many open files",
      "EEXIST: a file with this name exists now",
      "EIO: the device reports an error",
      "EDQUOT: your disk quota is full",
      "EFBIG: the file has reached the size limit",
      "EPIPE: the reader has closed it",
      "ECONNREFUSED: no server answers there",
      "ENOTFOUND: there is no such host",
      "EAI_AGAIN: the name of the host cannot be looked up",
    ]
  `);
  expect(describeError(new Error('another one'))).toBe('another one');
  expect(describeWriteFailure({ code: 'ENOENT' })).toBe('there is no such directory');
});

test('an incomplete file is told with the part that is good', () => {
  const file = { file: 'a.part', why: 'the disk is full', toReplace: null };
  const texts = [
    { ...file, reached: null },
    { ...file, reached: { seconds: 1.5 } },
    { ...file, reached: { event: 1200, us: 3_000_000 }, toReplace: 'a' },
  ].map((incomplete) => incompleteLines(incomplete).join(' '));
  expect(texts).toEqual([
    'a.part is incomplete: the disk is full. There is nothing in it.',
    'a.part is incomplete: the disk is full. It is good for its first 1.5 s.',
    'a.part is incomplete: the disk is full. It is good up to event 1,200, at 3s. a was not changed.',
  ]);
});

test('exit codes', () => {
  expect([exitAfter('SIGINT'), exitAfter('SIGTERM')]).toEqual([130, 143]);
  expect(
    (['passed', 'failed', 'undecided'] as const).map((result) => [exitFor(result), exitFor(result, true)]),
  ).toEqual([
    [0, 0],
    [1, 1],
    [1, 0],
  ]);
});

test('a refusal has its place in the scenario', () => {
  expect(toInputError(new SetupError('too many'), 'a.yaml')).toEqual(new InputError('a.yaml: too many'));
});

test('a whole number has at most twelve digits', () => {
  expect([parseInteger('--n', '1', 1), parseInteger('--n', '999999999999', 1)]).toEqual([1, 999_999_999_999]);
  for (const text of ['0', '1000000000000', '1.5', ' 1', '', '-1'])
    expect(() => parseInteger('--n', text, 1)).toThrow(
      `--n: found ${JSON.stringify(text)}, expected a whole number, at least 1`,
    );
});

test.each([
  [{}, 'a', `${process.cwd()}/a`],
  [{ INIT_CWD: '/user' }, 'a', `${process.cwd()}/a`],
  [{ INIT_CWD: '/user', npm_lifecycle_event: 'sim' }, 'a', '/user/a'],
  [{ INIT_CWD: '/user', npm_lifecycle_event: 'start' }, 'a', '/user/a'],
  [{ INIT_CWD: '/user', npm_lifecycle_event: 'start', npm_package_name: 'ring' }, 'a', `${process.cwd()}/a`],
  [{ INIT_CWD: '/user', PEERSCOPE_COMMAND: './peerscope' }, 'a', '/user/a'],
  [{ INIT_CWD: '/user', npm_lifecycle_event: 'sim' }, '/b', '/b'],
])('with %o, the path %s is %s', (env, path, expected) => {
  expect(resolveUserPath(path, env)).toBe(expected);
});

test('examples begin with what the user types', () => {
  expect(examples({}, 'list', 'schema > a.json')).toBe(
    '\nExamples:\n  npm run sim -- list\n  npm run --silent sim -- schema > a.json\n',
  );
  expect(examples({ PEERSCOPE_COMMAND: 'ps' }, 'schema > a.json')).toBe('\nExample:\n  ps schema > a.json\n');
  expect(commandName({ PEERSCOPE_COMMAND: 'my ps' })).toBe('"my ps"');
});

test('values are short to read, and cut between entries', () => {
  const value = { a: [1, 'n2', 'two words'], 'b c': null, d: { e: true } };
  expect(formatFlow(value)).toBe('{a: [1, n2, "two words"], b c: null, d: {e: true}}');
  expect([50, 49, 24, 3].map((most) => formatFlowWithin(value, most))).toEqual([
    '{a: [1, n2, "two words"], b c: null, d: {e: true}}',
    '{a: [1, n2, "two words"], b c: null, …',
    '{a: [1, n2, "two words"], …',
    '{a:…',
  ]);
});
