/** The first tutorial: its scenario is the example, and the outputs that it quotes say what its text says. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { command } from '../../extensions/support/shell.ts';

const FILE = 'docs/examples/churn.yaml';
const page = readFileSync('docs/tutorials/first-run.md', 'utf8');

test('it quotes its scenario', () => {
  expect(page).toContain(`\`\`\`yaml fails\n${readFileSync(FILE, 'utf8')}\`\`\``);
});

test.each([
  ['', 1],
  ['--set config.stabilize=1s', 0],
  ['--set config.stabilize=1s --seed 5', 1],
])('the run with "%s" has exit code %i', async (options, code) => {
  expect(await command(`${FILE} ${options}`.trim().split(' '))).toMatchObject({ code });
});
