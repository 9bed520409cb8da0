import { describe, expect, test } from 'vitest';
import { createProgram, reportError } from '../../cli/program.ts';
import { InternalError } from '../../loader/process/errors.ts';
import { inShell, sim } from '../support/cli/fake-shell.ts';
import { withShell } from '../support/cli/outside.ts';
import { compareTranscript, copiedFolder } from './transcript.ts';

test('without extensions, the main help lists only the commands that exist', async () => {
  const { result: program } = await withShell((shell) => createProgram(shell, () => {}));
  const listed = (await sim(['--help'])).out.match(/(?<=^ {2})\w+(?= {2})/gm);
  expect(listed?.sort()).toEqual([...program.commands.map((command) => command.name()), 'help'].sort());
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

test('a missing binary of esbuild is no bug in Peerscope', async () => {
  const error = new Error('The package "@esbuild/linux-x64" could not be found, and is needed by esbuild.');
  const { code, err } = await inShell(async (shell) => reportError(error, shell));
  expect([code, err]).toEqual([2, expect.stringContaining('npm install')]);
});

test('a lack of address space for WebAssembly is no bug, and names the option that helps', async () => {
  const error = new RangeError('WebAssembly.Memory(): could not allocate memory');
  const { code, err } = await inShell(async (shell) => reportError(error, shell));
  expect([code, err]).toEqual([2, expect.stringContaining('NODE_OPTIONS=--disable-wasm-trap-handler')]);
});
