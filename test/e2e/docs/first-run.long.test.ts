/** The first tutorial: its scenario is the example, and the outputs that it quotes say what its text says. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { command } from '../../extensions/support/shell.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const FILE = 'docs/examples/churn.yaml';
const folder = temporaryFolder();
const page = readFileSync('docs/tutorials/first-run.md', 'utf8');

test('it quotes its scenario', () => {
  expect(page).toContain(`\`\`\`yaml\n${readFileSync(FILE, 'utf8')}\`\`\``);
});

// Without a terminal, the dashboard's command prints the report of the failing run.
test.each(
  [...page.matchAll(/^```sh( fails)?\n\.\/peerscope (.*)$/gm)].map(([, fails, line]) => [
    line,
    fails || line.includes('--paused') ? 1 : 0,
  ]),
)('its command "%s" has exit code %i', async (line, code) => {
  const args = line.replace(' --paused', '').split(' ');
  const inFolder = args.map((arg) => (arg.endsWith('.html') ? join(folder, arg) : arg));
  expect(await command(inFolder)).toMatchObject({ code });
});

test.each([
  ['', 1],
  ['--set config.stabilize=1s', 0],
  ['--set config.stabilize=1s --seed 1', 1],
])('the run with "%s" has exit code %i', async (options, code) => {
  expect(await command(`${FILE} ${options}`.trim().split(' '))).toMatchObject({ code });
});
