import { describe, expect, test } from 'vitest';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, writeFiles } from '../../support/cli/outside.ts';
import { customGreeters } from '../custom-greeters.ts';
import { onScreen } from '../fake-screen.ts';
import { outputOf } from '../sessions.ts';
import { copiedFolder } from '../transcript.ts';

describe('quitting', () => {
  const env = { INIT_CWD: temporaryFolder() };
  const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nexpect: [{ all are up: always }]\n';
  writeFiles(env.INIT_CWD, {
    'few.yaml': FEW,
  });

  test('who quits the dashboard fails on what is open only at the limit of the run', async () => {
    writeFiles(env.INIT_CWD, { quit: 'at 1s\nq\n' });
    const codeOf = async (until: string) =>
      (await sim(['few.yaml', '--keys', 'quit', '--cast', 'a.cast', '--force', '--until', until], { env })).code;
    expect([await codeOf('2s'), await codeOf('1s')]).toEqual([0, 1]);
  });
});

const FEW = 'system: greeters\nnodes: 2\nduration: 10s\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
  branch: 'at 1s\nspace\nn\nx\nc\nt\nq\n',
});

describe('the dashboard', () => {
  test('reports the run as interrupted if its terminal window is closed', async () => {
    const text = await onScreen('few.yaml --paused', { env }, true);
    expect(text).toMatch(/\nInterrupted at 0us of 10s\..*\[exit 143\]$/s);
  });

  test('names the changes that its report leaves out', async () => {
    const text = await outputOf('few.yaml --keys branch --cast a.cast --force', { env });
    expect(text.slice(text.lastIndexOf('\n\n'))).toMatchInlineSnapshot(`
      "

      This report is of the trunk. It does not include:
        branch 1 (crash greeter-0)
      [exit 0]"
    `);
  });

  test.each([
    ['more/crowd.yaml', undefined, /^! more\/crowd\.yaml:4:8: nodes: more than 1000/],
    [
      'few.yaml',
      { roles: { greeter: { machine: { start: failing('EIO') } } } },
      /the system violated the contract rule.*\[exit 1\]$/s,
    ],
  ])('does not open if %s cannot start', async (file, broken, said) => {
    expect(await onScreen(file, { env, systems: customGreeters(() => undefined, broken) })).toMatch(said);
  });
});
