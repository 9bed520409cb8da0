/** Files of version 0.1.0. Some of their keys are gone: the message says what to write today. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { runIn } from './support.ts';

const older = join(import.meta.dirname, 'old/0.1.0');
const folder = temporaryFolder();

test.each([
  ['gossip-zombie.recording', 0],
  ['news-failover.recording', 0],
  ['superpeer-search.recording', 0],
  // Chord's peers have other identifiers since then.
  ['chord-churn.recording', 3],
])('%s replays with exit code %i', async (name, expected) => {
  expect((await runIn(older, 'replay', name, '--quiet')).code).toBe(expected);
});

test('a finding still fails', async () => {
  const { code, out } = await runIn(older, 'gossip-no-flicker.yaml', '--quiet');
  expect(code).toBe(1);
  expect(out).toContain('no flicker');
});

const HINT = /^ {2}hint: instead of this and `nodes`, write (participants: .*)$/m;

test.each([['supernode-dead-location.yaml'], ['replay', 'supernode-crossed-answers.recording']])(
  '%s %s is refused with a hint',
  async (...args) => {
    expect(await runIn(older, ...args, '--quiet')).toMatchObject({ code: 2, err: expect.stringMatching(HINT) });
  },
);

test.each(['supernode', 'superpeer'])('for %s, what the hint says is a scenario', async (system) => {
  const scenario = (...lines: readonly string[]) =>
    writeFileSync(join(folder, 'a.yaml'), [`system: ${system}`, 'duration: 1s', ...lines].join('\n'));
  scenario('nodes: 2', 'config: { files: { node-1: [a.txt] } }');
  const { err } = await runIn(folder, 'a.yaml', '--quiet');
  scenario(HINT.exec(err)?.[1] ?? 'no hint');
  expect(await runIn(folder, 'a.yaml', '--quiet')).toMatchObject({ code: 0, err: '' });
});
