/** The command as a process of its own: streams, signals, and work that is left over at its end. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();
const SYSTEM = `import { defineMachine, defineSystem } from 'peerscope/protocol';
export const idle = defineSystem({ name: 'idle', roles: { node: defineMachine({ start: () => ({}) }) } });
`;
writeFiles(folder, {
  'idle.yaml': 'system: idle\nduration: 1s\nnodes: 1\n',
  'waits.mjs': `${SYSTEM}setInterval(() => {}, 1000);`,
  'throws.mjs': `${SYSTEM}setImmediate(() => { throw new Error('in a timer'); });`,
});
const runWith = (module: string) =>
  simProcess([join(folder, 'idle.yaml'), '--quiet', '--systems', join(folder, module)]);

test('a timer that never ends does not keep the command', async () => {
  expect(await runWith('waits.mjs')).toMatchObject({ code: 0, out: expect.stringMatching(/expects nothing\.\n$/) });
});

test('an error in a timer ends the command at once, with its message', async () => {
  expect(await runWith('throws.mjs')).toMatchObject({
    code: 70,
    out: '',
    err: expect.stringContaining('\n  in a timer\n'),
  });
});
