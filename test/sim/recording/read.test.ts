/** What is wrong with a recording, in the words that its user reads. */

import { describe, expect, test } from 'vitest';
import { digestStatus, withDigest, withoutDigest } from '../../../sim/recording/digest.ts';
import { looksLikeRecording, RecordingError, readRecording } from '../../../sim/recording/read.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { linesOf } from '../../support/lines-of.ts';
import { draftOf, draftText } from '../../support/sim/small-lessons.ts';
import { CRASH, mark, record } from './shouts.ts';

const BOOKMARK = {
  title: 'Before',
  note: 'All is well.',
  ask: 'Who leaves?',
  look: 'clerk-0',
  choices: { peers: ['clerk-0', 'clerk-1'], right: 'clerk-1' },
};
const recorded = record([mark(4, 0, BOOKMARK), { event: 6, us: 0, label: 'crash', inject: CRASH }]);
const TEXT = recordingText(recorded);

function complaint(text: string, draft = false): string {
  try {
    readRecording(new TextEncoder().encode(text), 'a.recording', { draft });
    return 'it is right';
  } catch (error) {
    return (error as Error).message;
  }
}

const CHANGES: readonly (readonly [RegExp, string])[] = [
  [/^peerscope-recording: 1/, 'peerscope-recording: 0'],
  [/^peerscope-recording: 1/, 'peerscope-recording: 2'],
  [/^peerscope-recording: 1/, 'something else'],
  [/event: 4/, 'event: -1'],
  [/event: 4/, 'event: 7'],
  [/event: 10/, 'event: 5'],
  [/event: 10/, 'event: 9'],
  [/fingerprint: \w+/, 'fingerprint: abc'],
  [/right: clerk-1/, 'right: clerk-2'],
  [/- clerk-1/, ''],
  [/how: complete/, 'how: somehow'],
  [/"kind":"crash"/, '"kind":"smash"'],
  [/action: .*/, 'action: "{"'],
  [/^ {2}every: 1/m, '  every: 0'],
  [/([0-9a-f]{3}) ([0-9a-f]{3})/, '$1 xyz'],
  [/seed: null/, 'seed: 7'],
  [/look: /, 'looks: '],
  [/engine: /, 'engin: '],
  [/moments:/, 'moments: ['],
];

test.each(['\n', '\r\n\r\n', ' \n\t\n'])('the empty lines %j at the end are harmless', (end) => {
  expect(complaint(TEXT + end)).toBe('it is right');
});

test('each mistake has a message', () => {
  const messages = CHANGES.map(([from, to]) => complaint(withDigest(withoutDigest(TEXT).replace(from, to))));
  expect(messages).toMatchInlineSnapshot(`
    [
      "a.recording: there is no format 0 of recordings",
      "a.recording: a recording of format 2: this version reads format 1; you need a newer one",
      "a.recording: not a recording of Peerscope: expected the first line to be "peerscope-recording: 1"",
      "a.recording:22:12: invalid recording: moments.0.event: Too small: expected number to be >=0",
      "a.recording:33:5: invalid recording: moments.1: it is earlier than the entry before it",
      "a.recording:9:3: invalid recording: ended: it is earlier than the last entry",
      "a.recording:39:3: invalid recording: trail: it has checks after the end",
      "a.recording:12:16: invalid recording: ended.fingerprint: expected sixteen hexadecimal digits",
      "a.recording:29:7: invalid recording: moments.0.choices: expected \`right\` to be one of \`peers\`",
      "a.recording:30:9: invalid recording: moments.0.choices.peers: Too small: expected array to have >=2 items",
      "a.recording:11:8: invalid recording: ended.how: Invalid option: expected one of "complete"|"stopped"|"interrupted"|"broken"|"unfinished"",
      "a.recording:37:13: invalid recording: moments.1.action: expected an action that a scenario could have, as JSON",
      "a.recording:37:13: invalid recording: moments.1.action: expected an action that a scenario could have, as JSON",
      "a.recording:39:10: invalid recording: trail.every: Too small: expected number to be >=1",
      "a.recording:40:11: invalid recording: trail.checks.1: expected three hexadecimal digits",
      "a.recording:6:7: invalid recording: seed: Invalid input: expected string, received number",
      "a.recording:25:5: invalid recording: moments.0: unknown key "looks"; did you mean "look"?",
      "a.recording:4:1: invalid recording: unknown key "engin"; did you mean "engine"?",
      "a.recording:21:15: invalid recording: Nested mappings are not allowed in compact mappings",
    ]
  `);
  expect([
    complaint(TEXT),
    complaint(TEXT.replace('Before', 'After')),
    complaint(withoutDigest(TEXT)),
  ]).toMatchInlineSnapshot(`
      [
        "it is right",
        "a.recording: the recording was changed: its digest does not match its content",
        "a.recording: the recording is incomplete: its last line should be the digest (sha256: …)",
      ]
    `);
});

test.each(['---\n$&', '# My lesson\n\n$&', '$& ', '$&  # format'])('the first line of a draft may be %j', (edit) => {
  expect(complaint(TEXT.replace(/.*/, edit), true)).toBe('it is right');
});

test('a draft needs little more than its moments', () => {
  const draft = `peerscope-recording: 1\nfile: ring.yaml\nmoments:\n  - { bookmark: Here, at: 2s }\n  - { bookmark: There, event: 5 }\n`;
  const read = readRecording(new TextEncoder().encode(draft), 'a.recording', { draft: true });
  expect(linesOf('draft', read)).toMatchInlineSnapshot(`
    [
      "draft:",
      "  engine: ",
      "  seed: null",
      "  overrides:",
      "  ended:",
      "    event: 0",
      "    us: 9007199254740991",
      "    how: complete",
      "    fingerprint: 0000000000000000",
      "  moments:",
      "    - { kind: bookmark, event: 0, us: 2000000, fingerprint: 0000000000000000, title: Here, note: , ask: null, choices: null, look: null, panel: null }",
      "    - { kind: bookmark, event: 5, us: 0, fingerprint: 0000000000000000, title: There, note: , ask: null, choices: null, look: null, panel: null }",
      "  trail:",
      "    every: 1",
      "    checks:",
      "  scenario:",
      "    file: ring.yaml",
      "    text: ",
    ]
  `);
  expect(complaint(`${draft}  - bookmark: Empty\n    note:\n    at: 3s\n`, true)).toMatch(
    /^a\.recording:7:10: .*note: it is empty; write its text after the colon$/,
  );
  expect(complaint(`${draft}  - { at: 3s }\n`, true)).toMatchInlineSnapshot(
    `"a.recording:6:5: invalid recording: moments.2.bookmark: Invalid input: expected string, received undefined"`,
  );
  expect(
    [TEXT, draft, 'peerscope-recording: one\n', ''].map((text) => looksLikeRecording(new TextEncoder().encode(text))),
  ).toEqual([true, true, false, false]);
});

const fingerprint = 'a'.repeat(16);
const PLAIN = { kind: 'bookmark', fingerprint, note: '', ask: null, choices: null, look: null, panel: null } as const;
const ENDED = { event: 40, us: 9, how: 'stopped', fingerprint } as const;
const RUN = { ended: ENDED, moments: [], trail: { every: 1, checks: [] } };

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

describe('a recording', () => {
  const BASE: Recording = { engine: '9', scenario: { file: 'a', text: 'x' }, seed: null, overrides: [], ...RUN };
  const at = (event: number, us: number) => ({ ...PLAIN, event, us, title: 'Here' });
  const checks = (count: number, every = 1) => ({ every, checks: new Array(count).fill('abc') });
  const long = { ...ENDED, event: 9_999 };
  const BEFORE = 'moments.1: it is earlier than the entry before it';

  test.each<[Partial<Recording>, string]>([
    [{ moments: [at(40, 9), at(40, 9)] }, 'right'],
    [{ moments: [at(2, 5), at(3, 4)] }, BEFORE],
    [{ moments: [at(2, 5), at(1, 5)] }, BEFORE],
    [{ moments: [at(40, 10)] }, 'ended: it is earlier than the last entry'],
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

  test('has a name for each kind of error', () => {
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
      /^malformed a:4:12: invalid recording: .*[Aa]lias/,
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
  const CHOICES = '[ { text: a, right: true }, { text: b, because: c } ]';
  const NO_ACTION = 'moments.0.action: expected an action that a scenario could have, as JSON';
  const inject = (action: object) => `moments: [ { inject: a, action: '${JSON.stringify(action)}' } ]`;

  test.each([
    [inject({ kind: 'join', count: 1_000 }), 'right'],
    [inject({ kind: 'join', count: 1_001 }), NO_ACTION],
    [inject({ kind: 'pause', who: [{ kind: 'all' }], forUs: -1 }), NO_ACTION],
    [inject({ kind: 'scale', size: 100_000 }), 'right'],
    [inject({ kind: 'scale', size: 100_001 }), NO_ACTION],
    [inject({ kind: 'operation' }), 'right'],
    ['moments: [ null ]', 'moments.0: Invalid input: expected object, received null'],
    ['moments: [ text ]', 'moments.0: Invalid input: expected object, received string'],
    [`moments: [ { bookmark: a, choices: ${CHOICES} } ]`, 'moments.0: expected `ask`, the question for these choices'],
    [
      'moments: []\nlesson: { next: { name: ../a, title: A } }',
      'lesson.next.name: expected the name of a lesson in the same folder, without ".recording"',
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
    const lines = `moments:\n  - bookmark: a\n    choices:\n      - { text: a, rihgt: true }\n      - { text: b, right: true }`;
    expect(flawOf(draftText(lines), true)).toBe(
      'malformed a:6:20: invalid recording: moments.0.choices.0: unknown key "rihgt"; did you mean "right"?',
    );
  });
});
