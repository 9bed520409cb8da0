/** The tutorial in Python: its code is that of the examples, and each version ends as it says. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import { hasPython } from '../../extensions/support/languages.ts';
import { command } from '../../extensions/support/shell.ts';
import { ROOT } from '../../support/cli/commands.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const EXAMPLES = join(ROOT, 'docs/examples/maelstrom');
const page = readFileSync(join(ROOT, 'docs/how-to/test-programs.md'), 'utf8');
const out = temporaryFolder();
afterAll(stopProcesses);

const BLOCKS = [...page.matchAll(/^```python (\S+)\n([^`]*)```/gm)].map(([, file, code]) => [file, code]);
const COMMANDS = [...page.matchAll(/^```sh\n\.\/peerscope (.*)\n```\n[^`#]*```text\n([^`]*)/gm)].map(
  ([, args, output]) => [args, output],
);

test.each(BLOCKS)('the code of %s is that of the example', (file, code) => {
  expect(readFileSync(join(EXAMPLES, file), 'utf8')).toContain(code);
});

test('the same broadcast in TypeScript is valid', { timeout: 300_000 }, async () => {
  const args = COMMANDS[1][0].replace('broadcast2.py', 'broadcast.ts').split(' ');
  expect((await command([...args, '--out', out], { env: { INIT_CWD: ROOT } })).code).toBe(0);
});

describe.skipIf(!hasPython())('with Python', { timeout: 300_000 }, () => {
  const run = (args: string) => command([...args.split(' '), '--out', out], { env: { INIT_CWD: ROOT } });

  test('all three versions have a command with its output', () => expect(COMMANDS).toHaveLength(3));

  test.each(COMMANDS)('%s', async (args, quoted) => {
    const printed = (await run(args)).out;
    for (const part of quoted.split('…\n')) expect(printed).toContain(part);
  });

  test('the second version is valid without partitions', async () => {
    expect((await run(COMMANDS[0][0].replace('broadcast1', 'broadcast2'))).code).toBe(0);
  });
});
