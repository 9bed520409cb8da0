import { beforeAll, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { answerTo } from '../sessions.ts';
import { copiedFolder } from '../transcript.ts';

const env = copiedFolder();
beforeAll(() => answerTo('fails.yaml --record saved --quiet', { env }).then(() => {}));

test.each([
  ['saved --quiet', {}],
  ['saved --json', {}],
  ['saved --quiet --set expect=', {}],
  ['lessons/01-a-key-finds-its-peer --quiet', { systems }],
])('`peerscope %s`, which names a recording, prints the same as the command `replay`', async (line, setting) => {
  const answer = await answerTo(line, { env, ...setting });
  expect(answer).toMatch(/\[exit 0\]$/);
  expect(answer).toBe(await answerTo(`replay ${line}`, { env, ...setting }));
});

test.each(['saved --trace t.ndjson', 'saved greet.yaml', 'hunt saved'])(
  '`peerscope %s` names a recording where a scenario is needed, so the error suggests `replay`',
  async (line) => {
    expect(await answerTo(line, { env })).toMatch(/saved is a recording.*hint: .* replay .*\[exit 2\]$/s);
  },
);
