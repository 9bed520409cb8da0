/** The command line: its help, its messages for invalid input, and its report of a bug. */
import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { createProgram, reportError } from '../../cli/program.ts';
import { processShell } from '../../cli/shell/shell.ts';
import { InternalError } from '../../loader/process/errors.ts';
import { inShell, sim } from '../support/cli/fake-shell.ts';
import { withShell } from '../support/cli/outside.ts';
import { compareTranscript, copiedFolder } from './transcript.ts';

test('the help of each command', () => compareTranscript(`${import.meta.dirname}/testdata/help.txt`));

const commands = createProgram(processShell({}), () => {})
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

test.each([
  ['out', ['--help'], 0],
  ['err', ['help', 'nothing'], 2],
] as const)('the help on std%s has the width of the terminal', async (stream, args, exitCode) => {
  const first = 'Peerscope is a deterministic simulator of peer-to-peer';
  const answers = [await sim(args, { columns: 60 }), await sim(args, { columns: 120 })];
  expect(answers.map((answer) => [answer.code, answer[stream].split('\n')[2]])).toEqual([
    [exitCode, first],
    [exitCode, `${first} systems: the same scenario and seed always give the same run.`],
  ]);
});

test.each(['mistakes', 'list', 'json'])('%s', (name) =>
  compareTranscript(`${import.meta.dirname}/testdata/${name}.txt`),
);

test.each([
  ['a text', 'a text'],
  [Object.assign(new Error('no stack'), { stack: undefined }), 'no stack'],
  [Object.assign(new InternalError('no cause'), { stack: 'its own stack' }), 'its own stack'],
  [Object.assign(new Error('other', { cause: 'a cause' }), { stack: 'its own stack' }), 'its own stack'],
])('with PEERSCOPE_DEBUG, the report of %s ends with %s', async (error, last) => {
  const { err } = await withShell((shell) => reportError(error, shell), { env: { PEERSCOPE_DEBUG: '1' } });
  expect(err.split('\n').slice(1)).toEqual([
    `  ${error instanceof Error ? error.message : error}`,
    'Please report it with the scenario and this message.',
    last,
    '',
  ]);
});

describe('schema', () => {
  test('prints a JSON Schema that knows the systems', async () => {
    const { out, code } = await sim(['schema']);
    expect(code).toBe(0);
    expect(JSON.parse(out)).toMatchObject({
      $schema: 'http://json-schema.org/draft-07/schema#',
      properties: { system: { enum: ['greeters'] } },
    });
  });
});

describe('what goes wrong in a run', () => {
  test.each([
    [{}, 'Set PEERSCOPE_DEBUG=1 in the environment to see where in the code it happened.\n'],
    [{ PEERSCOPE_DEBUG: '1' }, 'Error: the cause\n'],
  ])('is told with %o', async (env, end) => {
    const cause = new Error('the cause');
    cause.stack = 'Error: the cause';
    const { code, err } = await inShell(async (shell) => reportError(new InternalError('oh', { cause }), shell), {
      env,
    });
    expect(code).toBe(70);
    expect(err).toBe(
      `This is a bug in Peerscope, not in the scenario:\n  oh\nPlease report it with the scenario and this message.\n${end}`,
    );
  });
});

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
  'odd/list.yaml': '- a\n',
  'odd/cut.yaml': 'system: [greeters\n',
  'odd/empty.yaml': '',
  'odd/short.yml': 'system: greeters\n',
  'odd/folder.yaml/notes.txt': '',
});

test('arguments that are invalid or in conflict', () =>
  compareTranscript(`${import.meta.dirname}/testdata/arguments.txt`, { env }));

test('a run may stop at its very end', async () => {
  expect((await sim(['few.yaml', '--until', '3s'], { env })).code).toBe(0);
});

test('each command is proposed after a typing mistake', async () => {
  const { result: program } = await withShell((shell) => createProgram(shell, () => {}));
  for (const name of [...program.commands.map((command) => command.name()), 'help'])
    expect((await sim([`${name}x`], { env })).err).toContain(`did you mean the command "${name}"?`);
});

test('a missing binary of esbuild is no bug in Peerscope', async () => {
  const error = new Error('The package "@esbuild/linux-x64" could not be found, and is needed by esbuild.');
  const { code, err } = await inShell(async (shell) => reportError(error, shell));
  expect([code, err]).toEqual([2, expect.stringContaining('npm install')]);
});
