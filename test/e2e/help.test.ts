/** The help of all commands, those of the extensions too. */

import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { createProgram } from '../../cli/program.ts';
import { processShell } from '../../cli/shell/shell.ts';
import * as extensions from '../../extensions/index.ts';
import { compareTranscript, sim, withShell } from '../extensions/support/shell.ts';

test('the help of each command', () => compareTranscript(`${import.meta.dirname}/testdata/help.txt`));

const commands = createProgram(processShell(extensions), () => {})
  .commands.map((command) => command.name())
  .filter((name) => name !== 'run');

const helpOf = async (name: string): Promise<string> => (await sim([name, '--help'])).out;

const isShipped = (name: string) => ['yaml', 'recording'].some((ending) => existsSync(`scenarios/${name}.${ending}`));

test('the main help lists each command once', async () => {
  const listed = (await sim(['--help'])).out.match(/(?<=^ {2})\w+(?= {2})/gm);
  expect(listed?.sort()).toEqual([...commands, 'run', 'help'].sort());
});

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
      expect(commands.includes(first) || isShipped(first), line).toBe(true);
      const help = await helpOf(commands.includes(first) ? first : 'run');
      for (const word of [first, ...words]) {
        if (word.startsWith('--')) expect(help, line).toContain(word);
        // Only a clone has the folder `scenarios`, so a shipped file must go by its name.
        if (/^(scenarios|originals|lessons|studies|hunt|check)\/|^(chord|gossip|news|supernode)-/.test(word))
          expect(isShipped(word), line).toBe(true);
      }
    }
  });
});

test('each command is proposed after a typing mistake', async () => {
  const { result: program } = await withShell((shell) => createProgram(shell, () => {}));
  for (const name of [...program.commands.map((command) => command.name()), 'help'])
    expect((await sim([`${name}x`])).err).toContain(`did you mean the command "${name}"?`);
});
