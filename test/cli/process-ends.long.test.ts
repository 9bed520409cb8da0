/** How the command and its fresh process end when something is left over. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { MODULE_OPTIONS, VERIFY_CHILD } from '../../cli/shell/modules.ts';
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

test('a fresh process answers what it cannot run, and ends with its parent', async () => {
  const child = fork(VERIFY_CHILD, [join(folder, 'waits.mjs')], {
    execArgv: [...MODULE_OPTIONS],
    serialization: 'advanced',
  });
  onTestFinished(() => void child.kill());
  await once(child, 'message');
  const answerTo = async (text: string | null) => {
    child.send({ file: 'a.yaml', text, overrides: [], seed: '1', untilUs: null, atMost: null });
    return (await once(child, 'message'))[0];
  };
  expect(await answerTo('system: other')).toEqual({
    error: 'the scenario is valid in one process and invalid in another',
  });
  expect(await answerTo(null)).toEqual({ error: expect.stringMatching(/^TypeError: /) });
  child.disconnect();
  expect(await once(child, 'exit')).toEqual([0, null]);
});
