/** A promise or a real timer of a user's handler that fails is that user's mistake, in every command. */
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeProgram } from '../support/cli/write-program.ts';
import { isFull } from '../support/long.ts';

const root = temporaryFolder();

function runWith(code: string, command: string) {
  const system = `import { defineMachine, defineSystem } from 'peerscope/protocol';
    async function log() { throw new Error('my log failed'); }
    const peer = defineMachine({
      start(_boot, _saved, ctx) { ctx.setTimer({ kind: 'tick' }, 1000); return {}; },
      onTimer(state) { ${code}; return state; },
    });
    const properties = { fine: { description: 'Always true.', check: () => null } };
    export const noisy = defineSystem({ name: 'noisy', roles: { peer }, properties });`;
  const file = writeProgram(root, {
    'noisy.mjs': system,
    'run.yaml': '{ system: noisy, nodes: 2, duration: 2m, expect: [ { fine: always } ] }',
    'study.yaml': '{ study: noisy, scenario: run.yaml, repeat: 3, measure: [ messages sent per node ] }',
  });
  return simProcess([...command.split(' '), '--systems', 'noisy.mjs'], undefined, '', dirname(file));
}

const [RUN, STUDY] = ['run.yaml --no-tui', 'study study.yaml --workers 1'];
const WITH_LINE = /"no exception".*my log failed \(log .*noisy.mjs:2:/;

test.each([
  ['log()', RUN, WITH_LINE],
  ['log()', STUDY, WITH_LINE],
  ...(isFull
    ? [
        ['log()', 'hunt run.yaml --workers 1 --runs 3', WITH_LINE],
        ['log()', 'check run.yaml', WITH_LINE],
        ["Promise.reject('a text')", RUN, /"no exception".*a text/],
        ["Promise.reject('a text')", STUDY, /"no exception".*a text/],
        ["setTimeout(() => { throw new Error('late'); })", RUN, /"no exception".*late \(.*noisy.mjs:5:/],
      ]
    : []),
])('%s violates the contract in "%s"', async (code, command, message) => {
  expect(await runWith(code, command)).toMatchObject({ code: 1, err: expect.stringMatching(message) });
});

test.runIf(isFull)('a rejection that the code handles is no mistake', async () => {
  expect((await runWith('log().catch(() => {})', STUDY)).code).toBe(0);
});
