import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { command } from '../../extensions/support/shell.ts';
import '../../../docs/examples/one-run.test.ts';
import '../../../docs/examples/ring.test.ts';

const readme = readFileSync('README.md', 'utf8');
const sessions = /```console\n([^`]*)/
  .exec(readme)[1]
  .split('$ ./peerscope ')
  .slice(1)
  .map((text) => text.trim().split('\n'));
const joinWords = (text: string) => text.trim().replace(/\s+/g, ' ');

test.each(sessions)('the README quotes only what "peerscope %s" prints', async (line, ...quoted) => {
  const { out } = await command(line.split(' '));
  expect(quoted).not.toEqual([]);
  for (const text of quoted) expect(joinWords(out)).toContain(joinWords(text));
});

test.each(['ring', 'one-run'])("the README's test %s is the one that this suite runs", (name) => {
  expect(readme).toContain(readFileSync(`docs/examples/${name}.test.ts`, 'utf8'));
});
