/** What is wrong with a recording, in the words that its user reads. */
import { expect, test } from 'vitest';
import { withDigest, withoutDigest } from '../../sim/recording/digest.ts';
import { looksLikeRecording, readRecording } from '../../sim/recording/read.ts';
import { recordRun } from '../../sim/recording/recorder.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { linesOf } from '../support/lines-of.ts';
import { GOSSIP, originOf, planFrom } from '../support/sim/recordings.ts';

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
