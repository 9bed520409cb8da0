/** `maelstrom test` with real processes. Most programs here are shell scripts, so no compiler is needed. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { splitWords } from '../../../../scripts/split-words.ts';
import { eventually } from '../../../support/eventually.ts';
import { root } from '../../../support/repository.ts';
import { hasGo, hasPython, writeProject } from '../../support/languages.ts';
import { command } from '../../support/shell.ts';
import { programPath } from '../harness.ts';

const example = (name: string) => join(root, 'docs/examples/maelstrom', name);
const run = (folder: string, line: string) => command(splitWords(line), { env: { INIT_CWD: folder } });

/** A node for unique-ids. @param id the JSON of an id. @param before runs before each response. */
const shellNode = (id: string, before = '') => `#!/bin/sh
field() { value=\${line#*\\"$1\\":}; value=\${value%%[,\\}]*}; value=\${value#\\"}; value=\${value%\\"}; }
count=0
while read -r line; do
  field src; client=$value; field dest; node=$value; field type; type=$value; field msg_id
  count=$((count + 1)); extra=; [ "$type" = generate ] && extra=",\\"id\\":${id}"
  ${before}
  echo "{\\"src\\":\\"$node\\",\\"dest\\":\\"$client\\",\\"body\\":{\\"type\\":\\"\${type}_ok\\",\\"in_reply_to\\":$value$extra}}"
done`;
const UNIQUE = '\\"$node-$count\\"';
const IDS = '-w unique-ids --node-count 2 --time-limit 2 --rate 30';

/** A busy host gives no verdict, so the test is repeated until it has one. */
async function testProgram(folder: string, options: string) {
  let result = null;
  await eventually('the host keeps up', async () => {
    const { code, out, err } = await run(folder, `maelstrom test --json ${options}`);
    expect(err).toBe('');
    result = { code, ...JSON.parse(out) };
    return code !== 2;
  });
  return result;
}

describe.each([
  ['a correct script', shellNode(UNIQUE), { code: 0, valid: true, failure: null }],
  ['a script that repeats ids', shellNode('$count'), { code: 1, failure: { property: 'unique ids' } }],
  [
    'a script that crashes',
    shellNode(UNIQUE, '[ $count = 3 ] && { echo "no luck in $PWD/node" > /dev/stderr; sleep 0.1; exit 7; }'),
    { code: 1, failure: { property: 'no crash', message: expect.stringMatching(/status 7\n.*no luck in \.\/node$/s) } },
  ],
])('%s', (_, script, expected) => {
  test('gets its verdict, and a recording that replays without it', async () => {
    const folder = writeProject({ node: script });
    const result = await testProgram(folder, `--bin node ${IDS}`);
    expect(result).toMatchObject({ ...expected, repeatable: false, shrunk: null });
    for (const options of ['', ' --bin node']) {
      const { code, out, err } = await run(folder, `replay ${result.recording}${options}`);
      expect([code, out + err]).toEqual([0, expect.stringContaining(result.fingerprint)]);
    }
  });
});

test.each(
  [
    ['JavaScript', true, programPath('unique-ids'), IDS],
    ['TypeScript', true, example('broadcast.ts'), '-w broadcast --node-count 2 --rate 0 --time-limit 1'],
    ['Python', hasPython(), example('broadcast3.py'), '-w broadcast --node-count 2 --time-limit 4 --rate 20'],
    ['Go', hasGo(), example('broadcast.go'), '-w broadcast --node-count 2 --rate 0 --time-limit 1'],
  ].filter(([, isInstalled]) => isInstalled),
)('--real-time runs source code in %s', async (_, __, bin, options) => {
  expect(await testProgram(writeProject({}), `--real-time --bin "${bin}" ${options}`)).toMatchObject({
    valid: true,
    repeatable: false,
  });
});

test.runIf(spawnSync('rustc', ['--version']).status === 0)(
  'the example in Rust passes, unless it is hasty',
  async () => {
    const folder = writeProject({});
    execFileSync('rustc', [example('unique_ids.rs')], { cwd: folder });
    expect((await testProgram(folder, `--bin unique_ids ${IDS}`)).code).toBe(0);
    expect((await testProgram(folder, `--bin unique_ids ${IDS} hasty`)).failure.property).toBe('unique ids');
  },
);

test.skipIf(!hasGo())('a compiled Go program runs, with the command that tests its source', async () => {
  const folder = writeProject({ 'main.go': 'package main\n\nfunc main() { panic("at once") }\n' });
  execFileSync('go', ['build', '-o', 'node', 'main.go'], { cwd: folder });
  const { out } = await run(folder, 'maelstrom test --bin node -w echo --node-count 1');
  expect(out).toContain('maelstrom test --bin main.go -w echo --node-count 1\n');
});

test('a host that stalls gives no verdict, even on a wrong program', async () => {
  const folder = writeProject({
    node: shellNode('1', ': > started; [ $count = 2 ] && until [ -e go ]; do sleep 0.05; done'),
  });
  const outcome = run(folder, `maelstrom test --bin node ${IDS}`);
  await eventually('a node has started', () => existsSync(join(folder, 'started')));
  await new Promise((resolve) => setTimeout(resolve, 50));
  execFileSync('sh', ['-c', 'sleep 1; : > go'], { cwd: folder });
  const { code, out } = await outcome;
  expect([code, out]).toEqual([2, expect.stringMatching(/No verdict.*undecided.*could not keep up/s)]);
  expect(out).not.toContain('Invalid');
});

test.each(['SIGINT', 'SIGHUP', 'SIGKILL'] as const)('no process is left after %s', async (signal) => {
  // Neither the node nor its child ends when stdin closes.
  const folder = writeProject({ node: '#!/bin/sh\ntrap "" INT HUP TERM\nsleep 200 &\necho $$ $! >> pids\nwait' });
  const file = join(folder, 'pids');
  const args = ['maelstrom', 'test', '--bin', 'node', '--node-count', '2'];
  const child = spawn(join(root, 'peerscope'), args, { cwd: folder, stdio: 'ignore' });
  const pids = () => (existsSync(file) ? (readFileSync(file, 'utf8').match(/\d+/g) ?? []) : []);
  const living = () =>
    spawnSync('ps', ['-o', 'stat=', '-p', pids().join()], { encoding: 'utf8' }).stdout.match(/^[^Z\s]/gm);
  await eventually('both nodes have started', () => pids().length === 4);
  expect(living()).toHaveLength(4);
  child.kill(signal);
  await eventually('all processes have ended', () => living() === null);
});

test.each([
  ['main.rs', 'fn main() {}', 'compile it'],
  ['node.rb', 'puts 1', 'must begin with a line'],
  ['node', '\x7fELF', process.platform === 'linux' ? 'chmod +x node' : 'neither'],
  ['node', '#!/usr/bin/env no-such-language\n', 'no-such-language'],
  ['node', '#!/no/such/language\r\n', '/no/such/language'],
  ['node.ts', '#!/usr/bin/env -S PATH=/no/such deno run\nDeno.stdin', 'cannot be started'],
])('%s with %j gets no verdict, but a hint', async (name, text, hint) => {
  const outcome = await run(writeProject({ [name]: text }), `maelstrom test --bin ${name} --node-count 1`);
  expect(outcome).toMatchObject({ code: 2, out: '', err: expect.stringContaining(hint) });
});
