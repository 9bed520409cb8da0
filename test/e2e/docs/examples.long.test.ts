/** Runs the examples of the entry pages and the systems' pages. `CONTRIBUTING.md` has the convention. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { splitWords } from '../../../scripts/split-words.ts';
import { command } from '../../extensions/support/shell.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

/** `properties.long.test.ts` and `testing.long.test.ts` run the TypeScript of `test-properties.md`. */
const PAGES = [
  'tutorials/first-run.md',
  'reference/scenario.md',
  'how-to/test-properties.md',
  'reference/expectations.md',
  'reference/dashboard.md',
  'how-to/teach.md',
  ...readdirSync('docs/systems').map((name) => `systems/${name}`),
];

const EXIT_CODES = { '': 0, fails: 1, wrong: 2 };
const BLOCK = /^( *)```(yaml|sh) ?(.*)\n([\s\S]*?)^\1```$/gm;
const COMPLETE = /^(system|peerscope-recording):/m;
/** A server does not end, and a study takes minutes. */
const COMMAND = /(?<=^\.\/peerscope )(?!web\b|study\b).*/gm;
const READERS_FILE = /^[\w-]+\.(yaml|recording|html)$/;

interface Example {
  readonly line: number;
  readonly args: string;
  readonly code: number;
  /** The text of the file that `args` names, if the example is a file. */
  readonly text?: string;
}

function findExamples(page: string): readonly Example[] {
  return [...page.matchAll(BLOCK)].flatMap(({ 1: indent, 2: language, 3: mark, 4: indented, index }) => {
    const before = page.slice(0, index);
    const text = indented.replace(new RegExp(`^${indent}`, 'gm'), '');
    const common = { line: before.split('\n').length, code: EXIT_CODES[mark] };
    if (language === 'sh') return (text.match(COMMAND) ?? []).map((args) => ({ ...common, args }));
    return COMPLETE.test(text) ? [{ ...common, args: findFileName(before), text }] : [];
  });
}

/** The name that the last paragraph gives to the block after it. */
function findFileName(before: string): string {
  const paragraph = before.trimEnd().split('\n\n').at(-1);
  return paragraph.split('`').findLast((word) => READERS_FILE.test(word)) ?? 'example.yaml';
}

function findUnquotedWarnings(output: string, page: string): readonly string[] {
  const words = page.replace(/\s+/g, ' ');
  return (output.match(/(?<=^ *(! |warning: )|: warning: ).*/gim) ?? []).filter((line) => !words.includes(line));
}

describe.each(PAGES)('%s', (name) => {
  const page = readFileSync(`docs/${name}`, 'utf8');
  const examples = findExamples(page);
  const folder = temporaryFolder();

  test('has examples', () => expect(examples.length > 0 || page.includes('```ts\n')).toBe(true));

  test.each(examples)('line $line: $args has exit code $code', async ({ args, code, text }) => {
    if (text !== undefined) writeFileSync(join(folder, args), text);
    const words = splitWords(args).map((word) => (READERS_FILE.test(word) ? join(folder, word) : word));
    const { code: actual, out, err } = await command(words.filter((word) => word !== '--paused'));
    // Without a terminal, the dashboard's command prints the report, with the exit code of the run.
    expect(words.includes('--paused') ? [0, 1] : [code], out + err).toContain(actual);
    expect(findUnquotedWarnings(out + err, page)).toEqual([]);
  });
});

test('a warning is found, unless the page quotes it', async () => {
  const tooSlow = ['--set', 'network.latency=300ms', '--set', 'config.rpcTimeout=500ms'];
  const { out } = await command(['docs/examples/crash.yaml', ...tooSlow, '--until', '10s']);
  expect(findUnquotedWarnings(out, '')).toContainEqual(expect.stringMatching(/^The timeout of/));
  expect(findUnquotedWarnings(out, out)).toEqual([]);
});
