/**
 * Pages quote what a command prints: between `<!-- output: ARGUMENTS -->` and `<!-- /output -->`, as
 * `./peerscope ARGUMENTS` prints it into a file. `ARGUMENTS | "TEXT" "TEXT"` quotes only the first
 * line with each text.
 */

import { readdirSync } from 'node:fs';
import { runProgram } from '../cli/program.ts';
import type { Shell, Sink } from '../cli/shell/shell.ts';
import * as extensions from '../extensions/index.ts';
import { systems } from '../protocols/registry.ts';
import { splitWords } from './split-words.ts';

/** The README and all pages below `docs/`. */
export function pageFiles(): readonly string[] {
  const docs = readdirSync('docs', { recursive: true, encoding: 'utf8' }).map((name) => `docs/${name}`);
  return ['README.md', ...docs.filter((name) => name.endsWith('.md')).sort()];
}

const QUOTE = /^<!-- output: (.+) -->$[\s\S]*?^<!-- \/output -->$/gm;

/** The page with its quotes as the commands print them now. @param file for messages. */
export async function withOutputs(page: string, file: string): Promise<string> {
  let after = page;
  for (const [quote, source] of page.matchAll(QUOTE)) {
    const [args, wanted] = source.split(' | ');
    const output = await outputOf(args, file);
    const quoted = wanted === undefined ? output : selectLines(output, splitWords(wanted), file);
    const text = `<!-- output: ${source} -->\n\n${textBlock(quoted)}\n\n<!-- /output -->`;
    after = after.replace(quote, () => text);
  }
  return after;
}

function selectLines(output: string, texts: readonly string[], file: string): string {
  const lines = texts.map((text) => {
    const line = output.split('\n').find((each) => each.includes(text));
    if (line === undefined) throw new Error(`${file}: no line of the output has "${text}":\n${output}`);
    return line;
  });
  return lines.join('\n');
}

export function textBlock(text: string): string {
  const lines = text.split('\n').map((line) => line.trimEnd());
  return `\`\`\`text\n${lines.join('\n').trimEnd()}\n\`\`\``;
}

async function outputOf(args: string, file: string): Promise<string> {
  const [out, err]: [string[], string[]] = [[], []];
  await runProgram(splitWords(args), createCapturingShell(out, err));
  if (out.length === 0) throw new Error(`${file}: "${args}" prints nothing but errors:\n${err.join('')}`);
  return out.join('');
}

/** The shell of a reader of the manual, without a terminal. It appends its output to the arrays. */
export function createCapturingShell(out: string[], err: string[]): Shell {
  const sink = (texts: string[]): Sink => ({
    write: (text) => {
      texts.push(text);
    },
    isTerminal: false,
    columns: 80,
  });
  return {
    extensions,
    out: sink(out),
    err: sink(err),
    env: { PEERSCOPE_COMMAND: './peerscope' },
    systems: async () => systems,
    nowMs: () => performance.now(),
    turn: async () => {},
    onSignal: () => () => {},
    terminal: null,
  };
}
