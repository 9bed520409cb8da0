import { expect, test } from 'vitest';
import { keepComments, removeComments } from '../../../sim/recording/comments.ts';
import { withDigest } from '../../../sim/recording/digest.ts';

const DRAFT = `# Week 3.
peerscope-recording: 1
moments:
  - bookmark: A # first
    at: 1s # slowly
    # Ask the class.
    note: "no # comment"
  # - bookmark: Left out
  - { bookmark: B, note: Done. } # second
scenario: |
  # Shows: a ring.
  system: chord
# The end.
`;

const RECORDED = `peerscope-recording: 1
# The last line is a digest. After a change by hand, run "peerscope replay --rewrite".
engine: 1.0.0
moments:
  - bookmark: A
    us: 1000000
    note: |
      no # comment
  - bookmark: B
    note: Done.
scenario: |
  # Shows: a ring.
  system: chord
`;

const COMMENTED = `# Week 3.
peerscope-recording: 1
# The last line is a digest. After a change by hand, run "peerscope replay --rewrite".
engine: 1.0.0
moments:
  # first
  # slowly
  - bookmark: A
    us: 1000000
    # Ask the class.
    note: |
      no # comment
  # - bookmark: Left out
  # second
  - bookmark: B
    note: Done.
scenario: |
  # Shows: a ring.
  system: chord
# The end.
`;

test.each([
  ['a draft', DRAFT],
  ['a draft from Windows', DRAFT.replaceAll('\n', '\r\n')],
  ['a recording that has them already', withDigest(COMMENTED)],
])('the comments of %s stand above their entries', (_, old) => {
  expect(keepComments(old, withDigest(RECORDED))).toBe(withDigest(COMMENTED));
});

test('a recording that is published has none of them', () => {
  expect(removeComments(withDigest(COMMENTED))).toBe(withDigest(RECORDED));
});

test('the head of a recording is not repeated', () => {
  expect(keepComments(withDigest(RECORDED), withDigest(RECORDED))).toBe(withDigest(RECORDED));
});
