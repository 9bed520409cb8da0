/** The file of a recording: how it is written, and what each of its parts may be. */
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { digestStatus, withDigest, withoutDigest } from '../../sim/recording/digest.ts';
import { RecordingError, readRecording } from '../../sim/recording/read.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { formatRecordingProblem, locatePath } from '../../sim/recording/source-location.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { draftOf, draftText } from './small-lessons.ts';

const fingerprint = 'a'.repeat(16);
const PLAIN = { kind: 'bookmark', fingerprint, note: '', ask: null, choices: null, look: null, panel: null } as const;
const ENDED = { event: 40, us: 9, how: 'stopped', fingerprint } as const;
const RUN = { ended: ENDED, moments: [], trail: { every: 1, checks: [] } };

const FULL: Recording = {
  engine: '9.0.0',
  scenario: { file: 'a.yaml', text: 'system: a\nduration: 1s\n' },
  seed: '7',
  overrides: ['nodes=3'],
  sheet: { name: 'Ana', notes: '', branch: RUN },
  lesson: { title: 'One', number: 1, part: 1, minutes: 1 },
  ended: ENDED,
  moments: [
    { ...PLAIN, event: 0, us: 0, title: 'Plain' },
    {
      ...{ ...PLAIN, event: 2, us: 5, title: 'Full', look: 'n1', panel: 'log', hide: ['way'] },
      ...{ note: 'One.\n\nTwo.', ask: 'Who?', choices: { peers: ['n1', 'n2'], right: 'n2' } },
    },
    {
      kind: 'injection',
      event: 2,
      us: 5,
      fingerprint,
      label: 'join 1',
      action: { kind: 'join', arguments: {}, count: 1 },
    },
  ],
  trail: { every: 1, checks: new Array(31).fill('abc') },
};

const read = (text: string | Uint8Array, draft = false) => readRecording(Buffer.from(text), 'a', { draft });

/** The flaw and the message, or `right`. */
function flawOf(text: string | Uint8Array, draft = false): string {
  try {
    read(text, draft);
    return 'right';
  } catch (error) {
    if (!(error instanceof RecordingError)) throw error;
    return `${error.kind} ${error.message}`;
  }
}

const withoutPlace = (flaw: string) => flaw.replace(/^malformed a:\d+:\d+: invalid recording: /, '');

describe('a recording with one of everything', () => {
  test('is written for people to read', async () => {
    await expect(recordingText(FULL)).toMatchFileSnapshot('file-form.txt');
  });

  test('is read as it was', () => {
    expect(read(recordingText(FULL))).toEqual(FULL);
  });

  test('has no line without checks', () => {
    const checks = new Array(30).fill('abc');
    expect(parse(recordingText({ ...FULL, trail: { every: 1, checks } })).trail.checks).toBe(checks.join(' '));
  });

  test.each(['a\r\nb', ' \n \n', '\n  a\nb', 'a\n\u0085', `${'word '.repeat(40)}\n \n`])(
    'keeps the text %j',
    (text) => {
      expect(read(recordingText({ ...FULL, scenario: { file: 'a', text } })).scenario.text).toBe(text);
    },
  );

  test('has a long text in one line, and no aliases', () => {
    const title = 'word '.repeat(40).trim();
    const moments = [FULL.moments[1], { ...FULL.moments[1], title }];
    expect(recordingText({ ...FULL, moments })).toContain(`bookmark: ${title}\n`);
    expect(read(recordingText({ ...FULL, moments })).moments).toEqual(moments);
  });

  test('of a version before 0.4.0 says so in its first edit', () => {
    const overrides = (engine: string) => read(recordingText({ ...FULL, engine })).overrides;
    expect([overrides('0.3.9'), overrides('0.4.0')]).toEqual([['version=0.3.9', 'nodes=3'], ['nodes=3']]);
  });
});

describe('a recording', () => {
  const BASE: Recording = { engine: '9', scenario: { file: 'a', text: 'x' }, seed: null, overrides: [], ...RUN };
  const at = (event: number, us: number) => ({ ...PLAIN, event, us, title: 'Here' });
  const checks = (count: number, every = 1) => ({ every, checks: new Array(count).fill('abc') });
  const long = { ...ENDED, event: 9_999 };
  const BEFORE = 'moments.1: it is earlier than the moment before it';

  test.each<[Partial<Recording>, string]>([
    [{ moments: [at(40, 9), at(40, 9)] }, 'right'],
    [{ moments: [at(2, 5), at(3, 4)] }, BEFORE],
    [{ moments: [at(2, 5), at(1, 5)] }, BEFORE],
    [{ moments: [at(40, 10)] }, 'ended: it is earlier than the last moment'],
    [{ ended: { ...ENDED, event: 0, us: 0 } }, 'right'],
    [{ trail: checks(10, 4) }, 'right'],
    [{ trail: checks(11, 4) }, 'trail: it has checks after the end'],
    [{ ended: long, trail: checks(4_096) }, 'right'],
    [{ ended: long, trail: checks(4_097) }, 'trail.checks: expected at most 4096 checks'],
    [{ sheet: { name: 'a', notes: '', branch: { ...RUN, moments: [at(2, 5), at(1, 5)] } } }, `sheet.branch.${BEFORE}`],
    [{ sheet: { name: 'a'.repeat(80), notes: 'a'.repeat(10_000) } }, 'right'],
    [{ sheet: { name: 'a'.repeat(81), notes: '' } }, 'sheet.name: Too big: expected string to have <=80 characters'],
    [{ sheet: { name: '', notes: '' } }, 'sheet.name: Too small: expected string to have >=1 characters'],
    [
      { sheet: { name: 'a', notes: 'a'.repeat(10_001) } },
      'sheet.notes: Too big: expected string to have <=10000 characters',
    ],
  ])('has an order and limits: %#', (parts, expected) => {
    expect(withoutPlace(flawOf(recordingText({ ...BASE, ...parts })))).toBe(expected);
  });

  test('has a name for each kind of flaw', () => {
    const text = recordingText(BASE);
    const files = [
      '',
      text.replace(': 1', ': 0'),
      text.replace(': 1', ': 2'),
      withoutDigest(text),
      text.replace('9', '8'),
    ];
    expect(files.map((file) => flawOf(file).split(' ')[0])).toEqual(['foreign', 'foreign', 'future', 'cut', 'changed']);
    expect(flawOf(text.trimEnd())).toBe('right');
    expect(flawOf(Buffer.from(text.replace('file: a', 'file: ä'), 'latin1'))).toMatch(/^malformed a: it is not UTF-8/);
  });

  test('has no aliases', () => {
    expect(flawOf(draftText('moments: &a []\noverrides: *a'), true)).toMatch(
      /^malformed a: invalid recording: .*[Aa]lias/,
    );
  });

  test('has its digest in a line of its own', () => {
    const text = withDigest('a\n');
    expect([text, `b${text}`, text.replace('\n', ' '), `${text}\n`].map(digestStatus)).toEqual([
      'whole',
      'changed',
      'missing',
      'missing',
    ]);
    expect([text, 'sha256: 1', 'a sha256: 1\n'].map(withoutDigest)).toEqual(['a\n', '', 'a sha256: 1\n']);
  });
});

describe('in a draft,', () => {
  const told = (lines: string) => withoutPlace(flawOf(draftText(lines), true));
  const many = (count: number, each: (index: number) => string) =>
    Array.from({ length: count }, (_, i) => each(i)).join();
  const RIGHT = '{ text: a, right: true }';
  const wrong = (count: number) => many(count, (index) => `{ text: ${index}, because: b }`);

  test.each([
    [`[ ${RIGHT}, ${wrong(1)} ]`, 'right'],
    [`[ ${RIGHT}, ${wrong(5)} ]`, 'right'],
    [`[ ${RIGHT} ]`, ': expected at least two choices'],
    [`[ ${RIGHT}, ${wrong(6)} ]`, ': expected at most 6 choices'],
    [`[ ${wrong(2)} ]`, ': expected exactly one choice with `right: true`'],
    [`[ ${RIGHT}, { text: b, right: true } ]`, ': expected exactly one choice with `right: true`'],
    [`[ ${RIGHT}, { peer: a, because: b } ]`, ': expected different choices'],
    [`[ ${RIGHT}, { peer: b, because: b }, { peer: c, because: b } ]`, 'right'],
    [`[ ${RIGHT}, { because: b } ]`, '.1: expected either `text`, or `peer` with the name of a process'],
    [
      `[ ${RIGHT}, { text: b, peer: b, because: b } ]`,
      '.1: expected either `text`, or `peer` with the name of a process',
    ],
    [
      `[ ${RIGHT}, { text: b, right: false } ]`,
      '.1: expected `because`, the reason why this choice is wrong, or `right: true`',
    ],
    [`[ ${RIGHT}, { text: [], because: b } ]`, '.1.text: expected a text'],
    [`[ ${RIGHT}, { text: '', because: b } ]`, '.1.text: Too small: expected string to have >=1 characters'],
    ['{ peers: [ a, b, c, d, e, f ], right: a }', 'right'],
    ['{ peers: [ a, b, c, d, e, f, g ], right: a }', '.peers: Too big: expected array to have <=6 items'],
  ])('the choices %s', (choices, expected) => {
    const message = told(`moments: [ { bookmark: a, ask: b, choices: ${choices} } ]`);
    expect(message.replace('moments.0.choices', '')).toBe(expected);
  });

  const KEY = '{ key: a, values: [ 1, 2 ] }';
  const keys = (count: number) => many(count, (index) => `{ key: k${index}, values: [ 1, 2 ] }`);

  test.each([
    ['change: []', 'change: expected at least one key'],
    [`change: [ ${keys(6)} ]`, 'right'],
    [`change: [ ${keys(7)} ]`, 'change: expected at most 6 keys'],
    [`change: [ ${KEY}, ${KEY} ]`, 'change: expected different keys'],
    [
      'change: [ { key: a=1, values: [ 1, 2 ] } ]',
      'change.0.key: expected a path in the scenario, such as config.stabilize',
    ],
    ['change: [ { key: a, values: [ 1 ] } ]', 'change.0.values: expected at least two values'],
    ['change: [ { key: a, values: [ 1, 1 ] } ]', 'change.0.values: expected different values'],
    ['change: [ { key: a, values: [ 1, [] ] } ]', 'change.0.values.1: expected a text, a number, true or false'],
    ['change: [ { key: a, values: [ 1, 2 ], given: 3 } ]', 'change.0.given: expected one of `values`'],
    [`change: [ ${KEY} ], atMost: 0`, 'atMost: Too small: expected number to be >=1'],
    [`change: [ ${KEY} ], seeds: []`, 'seeds: Too small: expected array to have >=1 items'],
    [`change: [ ${KEY} ], seeds: [ -1 ]`, 'seeds.0: Too small: expected number to be >=0'],
    [`change: [ ${KEY} ], seeds: [ ${many(20, String)} ]`, 'right'],
    [`change: [ ${KEY} ], seeds: [ ${many(21, String)} ]`, 'seeds: Too big: expected array to have <=20 items'],
  ])('an exercise with %s', (keysOfIt, expected) => {
    const message = told(`moments: []\nlesson: { exercise: { task: a, ${keysOfIt} } }`);
    expect(message.replace('lesson.exercise.', '')).toBe(expected);
  });

  test('an exercise has five seeds, and a number is a text', () => {
    expect(draftOf(`moments: []\nlesson: { exercise: { task: 52, change: [ ${KEY} ] } }`).lesson?.exercise).toEqual({
      task: '52',
      change: [{ key: 'a', values: [1, 2] }],
      seeds: [1, 2, 3, 4, 5],
    });
  });

  const NO_ACTION = 'moments.0.action: expected an action that a scenario could have, as JSON';
  const inject = (action: object) => `moments: [ { inject: a, action: '${JSON.stringify(action)}' } ]`;

  test.each([
    [inject({ kind: 'join', count: 1_000 }), 'right'],
    [inject({ kind: 'join', count: 1_001 }), NO_ACTION],
    [inject({ kind: 'scale', size: 100_000 }), 'right'],
    [inject({ kind: 'scale', size: 100_001 }), NO_ACTION],
    [inject({ kind: 'operation' }), 'right'],
    ['moments: [ null ]', 'moments.0: Invalid input: expected object, received null'],
    ['moments: [ text ]', 'moments.0: Invalid input: expected object, received string'],
    [
      `moments: [ { bookmark: a, choices: [ ${RIGHT}, ${wrong(1)} ] } ]`,
      'moments.0: expected `ask`, the question for these choices',
    ],
    [
      'moments: []\nlesson: { replaces: ../a }',
      'lesson.replaces: expected the name of a lesson in the same folder, without ".recording"',
    ],
  ])('%s', (lines, expected) => {
    expect(told(lines)).toBe(expected);
  });

  test('`at` replaces the event and the time of a moment', () => {
    const { moments } = draftOf(
      'moments: [ { bookmark: a, event: 5, us: 6, at: 2s }, { bookmark: b, event: 5, us: 6 } ]',
    );
    expect(moments.map(({ event, us }) => [event, us])).toEqual([
      [0, 2_000_000],
      [5, 6],
    ]);
  });

  test('a mistyped key of a choice has its own place', () => {
    const lines = `moments:\n  - bookmark: a\n    choices:\n      - { text: a, rihgt: true }\n      - ${RIGHT}`;
    expect(flawOf(draftText(lines), true)).toBe(
      'malformed a:6:20: invalid recording: moments.0.choices.0: Unrecognized key: "rihgt"',
    );
  });
});

describe('the place of a mistake', () => {
  const TEXT = '# A comment\na:\n  b: [ 1, 2 ]\n  block: |\n\n      first\n  line: text\n  last: |\n';

  test('is that of its value, of its key, or of the nearest value around it', () => {
    const places = [
      locatePath(TEXT, ['a', 'b', 1]),
      locatePath(TEXT, ['a'], 'line'),
      locatePath(TEXT, ['a', 'b', 2, 'c']),
    ];
    expect(
      [...places, locatePath(TEXT, ['z']), locatePath('', ['z'])].map(({ line, column }) => `${line}:${column}`),
    ).toEqual(['3:11', '7:3', '3:6', '2:1', '1:1']);
  });

  test.each([
    ['block', { line: 2, column: 3 }, 'f:6:9: a.block: wrong'],
    ['block', undefined, 'f:4:10: a.block: wrong'],
    ['line', { line: 2, column: 3 }, 'f:7:9: a.line: wrong'],
    ['last', { line: 1, column: 1 }, 'f:9:1: a.last: wrong'],
  ])('may be within a block: %s, %j', (key, inside, expected) => {
    expect(formatRecordingProblem('f', TEXT, { path: ['a', key], what: 'wrong', ...(inside && { inside }) })).toBe(
      expected,
    );
  });
});
