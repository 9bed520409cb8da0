/** What is wrong with a recording, in the words that its user reads. */
import { describe, expect, test } from 'vitest';
import { digestStatus, withDigest, withoutDigest } from '../../../sim/recording/digest.ts';
import { looksLikeRecording, RecordingError, readRecording } from '../../../sim/recording/read.ts';
import { recordRun } from '../../../sim/recording/recorder.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { linesOf } from '../../support/lines-of.ts';
import { GOSSIP, originOf, planFrom } from '../../support/sim/recordings.ts';
import { draftOf, draftText } from '../../support/sim/small-lessons.ts';

const BOOKMARK = {
  title: 'Before',
  note: 'All is well.',
  ask: 'Who leaves?',
  look: 'n1',
  choices: { peers: ['n1', 'n2'], right: 'n2' },
};
const recorded = recordRun(
  planFrom(GOSSIP),
  originOf(GOSSIP),
  [
    { event: 40, us: 0, remark: BOOKMARK },
    {
      event: 60,
      us: 0,
      label: 'crash n2',
      inject: { kind: 'crash', who: [{ kind: 'name', name: 'n2' }], restartAfterUs: null, guard: false },
    },
  ],
  { event: 90, us: 0 },
  'stopped',
);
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
  [/event: 40/, 'event: -1'],
  [/event: 40/, 'event: 61'],
  [/event: 90/, 'event: 59'],
  [/event: 90/, 'event: 89'],
  [/fingerprint: \w+/, 'fingerprint: abc'],
  [/right: n2/, 'right: n3'],
  [/- n2/, ''],
  [/how: stopped/, 'how: somehow'],
  [/"kind":"crash"/, '"kind":"smash"'],
  [/action: .*/, 'action: "{"'],
  [/action: .*/, `action: '{"kind":"join","arguments":{},"count":1e9}'`],
  [/action: .*/, `action: '{"kind":"scale","size":1e9}'`],
  [/every: 1/, 'every: 0'],
  [/([0-9a-f]{3}) ([0-9a-f]{3})/, '$1 xyz'],
  [/seed: null/, 'seed: 7'],
  [/look: n1/, 'looks: n1'],
  [/engine: /, 'engin: '],
  [/moments:/, 'moments: ['],
];

test('each mistake has a message', () => {
  const messages = CHANGES.map(([from, to]) => complaint(withDigest(withoutDigest(TEXT).replace(from, to))));
  expect(messages).toMatchInlineSnapshot(`
    [
      "a.recording: there is no format 0 of recordings",
      "a.recording: a recording of format 2: this version reads format 1; you need a newer one",
      "a.recording: not a recording of Peerscope: expected the first line to be "peerscope-recording: 1"",
      "a.recording:15:12: invalid recording: moments.0.event: Too small: expected number to be >=0",
      "a.recording:26:5: invalid recording: moments.1: it is earlier than the moment before it",
      "a.recording:9:3: invalid recording: ended: it is earlier than the last moment",
      "a.recording:32:3: invalid recording: trail: it has checks after the end",
      "a.recording:12:16: invalid recording: ended.fingerprint: expected sixteen hexadecimal digits",
      "a.recording:22:7: invalid recording: moments.0.choices: expected \`right\` to be one of \`peers\`",
      "a.recording:23:9: invalid recording: moments.0.choices.peers: Too small: expected array to have >=2 items",
      "a.recording:11:8: invalid recording: ended.how: Invalid option: expected one of "complete"|"stopped"|"interrupted"|"broken"|"unfinished"",
      "a.recording:30:13: invalid recording: moments.1.action: expected an action that a scenario could have, as JSON",
      "a.recording:30:13: invalid recording: moments.1.action: expected an action that a scenario could have, as JSON",
      "a.recording:30:13: invalid recording: moments.1.action: expected an action that a scenario could have, as JSON",
      "a.recording:30:13: invalid recording: moments.1.action: expected an action that a scenario could have, as JSON",
      "a.recording:32:10: invalid recording: trail.every: Too small: expected number to be >=1",
      "a.recording:33:11: invalid recording: trail.checks.1: expected three hexadecimal digits",
      "a.recording:6:7: invalid recording: seed: Invalid input: expected string, received number",
      "a.recording:18:5: invalid recording: moments.0: Unrecognized key: "looks"",
      "a.recording:4:1: invalid recording: Unrecognized key: "engin"",
      "a.recording:14:15: invalid recording: Nested mappings are not allowed in compact mappings",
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
