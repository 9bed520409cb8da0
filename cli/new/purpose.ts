/** What a new project is for, and what it then begins with. */

import { InputError } from '../../loader/process/errors.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import type { NewOptions } from '../commands/tools.ts';
import { printLines, type Shell } from '../shell/shell.ts';
import { ask } from '../shell/terminal.ts';

type Purpose = NonNullable<NewOptions['for']>;

const CONTENTS: Readonly<Record<Purpose, string>> = {
  protocol: 'a protocol, a scenario and a test',
  course: 'a start page, a scenario and a lesson',
  study: 'a scenario, and a study that varies it',
  library: 'ordinary async code, and a test that finds its bug',
  lab: 'two rules of Chord to write, and their tests',
};

const CODE_SCRIPTS = { test: 'vitest run', types: 'tsc' };

export interface Template {
  /** Its name in `docs/examples`. */
  readonly example: string;
  /** What it has, in words. */
  readonly contents: string;
  readonly scripts: Readonly<Record<string, string>>;
  /** The script to begin with, if that is not `start`. */
  readonly firstScript?: 'test';
  /** The module with its own systems, or null. */
  readonly systems: string | null;
}

/** Asks, if the options do not tell and there is a terminal. @throws InputError if they contradict each other. */
export async function chooseTemplate(options: NewOptions, shell: Shell): Promise<Template> {
  const purpose = options.for ?? (options.example === undefined ? await askForPurpose(shell) : 'protocol');
  const contents = CONTENTS[purpose];
  if (purpose === 'protocol') {
    const { example = 'ping' } = options;
    const scripts = { start: `peerscope run ${example}.yaml`, ...CODE_SCRIPTS };
    return { example, contents, scripts, systems: `${example}.ts` };
  }
  if (options.example !== undefined)
    throw new InputError(`--example names a protocol, so it cannot be used with --for ${purpose}`);
  if (purpose === 'library') {
    const scripts = { start: 'peerscope run store.yaml', ...CODE_SCRIPTS };
    return { example: purpose, contents, scripts, systems: 'system.ts' };
  }
  if (purpose === 'lab') {
    const scripts = { start: 'peerscope run lab.yaml', ...CODE_SCRIPTS };
    return { example: purpose, contents, scripts, systems: 'system.ts', firstScript: 'test' };
  }
  const start = purpose === 'course' ? 'replay --lesson lookup.recording' : 'study study.yaml --out results';
  return { example: purpose, contents, scripts: { start: `peerscope ${start}` }, systems: null };
}

async function askForPurpose(shell: Shell): Promise<Purpose> {
  if (shell.terminal === null) return 'protocol';
  const purposes = Object.keys(CONTENTS) as Purpose[];
  const lines = purposes.map((name, index) => `  ${index + 1}  ${name.padEnd(8)}  ${CONTENTS[name]}`);
  printLines(shell, ['What is the project for?', ...lines]);
  for (;;) {
    const input = (await ask('A number or a name, or Enter for a protocol: ', shell.terminal)).toLowerCase();
    // Each name begins with the empty input, so that gives the first.
    const purpose = purposes[Number(input) - 1] ?? purposes.find((name) => name.startsWith(input));
    if (purpose !== undefined) return purpose;
    shell.err.write(`${escapeLine(input)}: expected 1 to ${purposes.length}, or one of ${purposes.join(', ')}\n`);
  }
}
