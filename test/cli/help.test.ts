/** What `--help` says: each option has a description, and the examples use files, commands and options that exist. */
import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { createProgram } from '../../cli/program.ts';
import { processShell } from '../../cli/shell/shell.ts';
import { sim } from '../support/cli/fake-shell.ts';
import { compareTranscript } from './transcript.ts';

test('the help of each command', () => compareTranscript('help.txt'));

const commands = createProgram(processShell(), () => {})
  .commands.map((command) => command.name())
  .filter((name) => name !== 'run');

const helpOf = async (name: string): Promise<string> => (await sim([...(name === 'run' ? [] : [name]), '--help'])).out;

describe.each(['run', ...commands])('%s', (name) => {
  test('describes itself and each option', async () => {
    const help = await helpOf(name);
    expect(help).toMatch(/^Usage: .*\n\n[A-Z][^.]{10,}[.:]/);
    const options = help.split(/^ {2}(?=-)/m).slice(1);
    expect(options.length).toBeGreaterThan(0);
    expect(options.filter((text) => !/^-.*?\s{2,}\w.{5,}/s.test(text))).toEqual([]);
  });

  test('has examples that could run', async () => {
    const examples = [...(await helpOf(name)).matchAll(/^ {2}npm run (?:--silent )?sim -- (.*?)(?: {2,}#.*)?$/gm)];
    if (name !== 'list') expect(examples.length).toBeGreaterThan(0);
    for (const [, line] of examples) {
      const [first, ...words] = line.split(' ');
      expect(commands.includes(first) || first.includes('/'), line).toBe(true);
      const help = await helpOf(commands.includes(first) ? first : 'run');
      for (const word of [first, ...words]) {
        if (word.startsWith('--')) expect(help, line).toContain(word);
        if (/^scenarios\/[^*]+$/.test(word)) expect(existsSync(word), line).toBe(true);
      }
    }
  });
});
