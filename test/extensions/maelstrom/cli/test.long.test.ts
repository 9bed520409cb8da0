/** `maelstrom test`, and the other commands with `--bin`. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { stopProcesses } from '../../../../extensions/hosted/processes.ts';
import { shellQuote } from '../../../../sim/base/escape.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { command } from '../../support/shell.ts';
import { programPath } from '../harness.ts';

const folder = temporaryFolder();
afterAll(stopProcesses);

const run = (...args: string[]) => command(args, { env: { INIT_CWD: folder } });
const words = (line: string) => line.split(' ').filter((word) => word !== '');
const maelstrom = (program: string, options: string, ...args: string[]) =>
  run('maelstrom', 'test', '--bin', programPath(program), '--time-limit', '2', ...words(options), ...args);
const unwrap = (text: string) => text.replace(/\s+/g, ' ');

test('a valid run prints its requests, metrics and checks, and saves nothing', async () => {
  const { code, out } = await maelstrom('set', '-w broadcast --rate 20 --nemesis partition --out valid');
  expect(code).toBe(0);
  expect(out).toMatch(/broadcast +\d+.*messages per operation +\d.*stable latency +median.*ok +no lost value.*Valid/s);
  expect(readdirSync(folder)).not.toContain('valid');
});

test('the same seed gives the same run, and another seed another one', async () => {
  const fingerprint = async (options: string) =>
    JSON.parse((await maelstrom('echo', `-w echo --json ${options}`)).out).fingerprint;
  const second = await fingerprint('--seed 2');
  expect(await fingerprint('--seeds 2')).toBe(second);
  expect(await fingerprint('')).not.toBe(second);
});

test.each([
  ['--availability 0.4', 0],
  ['--availability 0.9', 1],
  ['--availability total', 1],
])('a program that refuses half of all requests exits with %s with %i', async (option, code) => {
  const outcome = await maelstrom(
    'unique-ids',
    `-w unique-ids --rate 50 --shrink-seconds 0 --out some ${option}`,
    'refuses some',
  );
  expect(outcome.code).toBe(code);
});

test('a program that refuses everything does not pass, and is not shrunk to one refusal', async () => {
  const { code, out } = await maelstrom('unique-ids', '-w unique-ids --out all', 'refuses');
  expect([code, readdirSync(join(folder, 'all'))]).toEqual([1, ['unique-ids-serves-requests.yaml']]);
  expect(out).toContain('no generate succeeded');
});

test.each([
  ['for (;;) console.error()', 2, { result: 'limit', limit: expect.stringContaining('--real-time'), shrunk: null }],
  ["require('node:net').connect(1)", 2, { result: 'limit', failure: null }],
  ["try { require('node:zlib').gzip() } catch {}", 2, { result: 'limit', limit: expect.stringContaining('zlib.gzip') }],
  ['throw new Error()', 1, { result: 'failed', failure: { violationKind: 'crash' }, shrunk: expect.anything() }],
])('a program that ends with "%s" has the exit code %i', async (body, exitCode, result) => {
  const bin = `ends-${body.length}.js`;
  writeFileSync(join(folder, bin), `setTimeout(() => { ${body} }, 1)`);
  const { code, out } = await run(...words(`maelstrom test -w echo --node-count 1 --time-limit 1 --json --bin ${bin}`));
  expect([code, JSON.parse(out)]).toMatchObject([exitCode, { valid: false, ...result }]);
});

test('an extra field in a response is invalid, as in Maelstrom', async () => {
  const source = `require(${JSON.stringify(programPath('node'))}).serve({ echo: ({ echo }) => ({ echo, hops: 1 }) })`;
  writeFileSync(join(folder, 'extra.cjs'), source);
  const { code, out } = await run(...words('maelstrom test -w echo --time-limit 2 --shrink-seconds 0 --bin extra.cjs'));
  expect([code, unwrap(out)]).toEqual([1, expect.stringContaining('answered echo with the extra field "hops"')]);
});

test('transactions must be strictly serializable by default, and a cycle is shown', async () => {
  const options = '-w txn-list-append --rate 50 --node-count 2 --shrink-seconds 0 --out cycle';
  const { code, out } = await maelstrom('list-append', options, 'caches reads');
  expect([code, out]).toEqual([1, expect.stringMatching(/G-single-realtime.*real time: #\d+ ended before/s)]);
});

test('a run without any request is undecided', async () => {
  expect(await maelstrom('echo', '-w echo --rate 0.001')).toMatchObject({
    code: 1,
    out: expect.stringContaining('Undecided'),
  });
});

test('Ctrl-C ends a test without a verdict', async () => {
  const args = ['maelstrom', 'test', '-w', 'echo', '--seeds', '5', '--bin', programPath('echo')];
  const outcome = await command(args, { env: { INIT_CWD: folder }, signal: { name: 'SIGINT', afterTurns: 2 } });
  expect(outcome).toMatchObject({ code: 130, out: '' });
});

test('arguments reach the program as they are, and --log-stderr shows what it logs', async () => {
  writeFileSync(join(folder, 'args.js'), "console.error(process.argv.slice(2).join('|'));");
  const { err } = await run(
    ...words('maelstrom test -w echo --bin args.js --log-stderr --shrink-seconds 0 * -- --seed 3'),
  );
  expect(err).toContain('n0: *|--seed|3\n');
});

test.each([
  ['--ssh-private-key', "unknown option '--ssh-private-key'"],
  ['–-nemisis partition', "unknown option '--nemisis'"],
  ['--nodes 3', '--node-count'],
  ['--nodes n1,n1', '--nodes'],
  ['--seeds 2 --test-count 2', '--test-count'],
  ['-w queue', '--workload: found "queue"'],
  ['--consistency-models read-committed,causal', '--consistency-models: found "causal"'],
  ['--nemesis kill', '--nemesis: found "kill", expected partition'],
  ['--node-count 0', '--node-count'],
  ['--time-limit 1.5', '--time-limit'],
  ['--rate fast', '--rate'],
  ['--concurrency 2x', '--concurrency'],
  ['--latency -1', '--latency'],
  ['--latency-dist normal', '--latency-dist'],
  ['--topology ring', '--topology'],
  ['--availability 2', '--availability'],
  ['--seeds 0', '--seeds'],
  ['--bin gone.py', '--bin gone.py: there is no such file'],
  ['--systems mine.ts', '--bin and --systems'],
])('%s is refused by name', async (option, message) => {
  expect(await maelstrom('echo', option)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) });
});

test('a scenario refuses another executable, with the languages that work', async () => {
  writeFileSync(join(folder, 'node.rb'), '#!/usr/bin/env ruby\n');
  writeFileSync(join(folder, 'echo.yaml'), 'system: maelstrom-echo\nduration: 1s\n');
  const { code, err } = await run(...words('echo.yaml --bin node.rb'));
  expect([code, err]).toEqual([2, expect.stringMatching(/real time.*JavaScript.*Python.*Go/s)]);
});

test('a script for Node runs in virtual time, whatever its name', async () => {
  writeFileSync(join(folder, 'echo'), `#!/usr/bin/env node\nrequire(${JSON.stringify(programPath('echo'))});`);
  const { out } = await run(...words('maelstrom test -w echo --time-limit 1 --bin echo'));
  expect(out).toContain('Valid. The fingerprint');
});

test.each([
  ['--nodes n1', '1 node,'],
  ['--nodes n1,n2,n3 --node-count 2', '2 nodes,'],
  ['--test-count 3', 'Valid with all 3 seeds'],
  ['–-nemesis partition', 'partitions'],
])('%s has the meaning that Maelstrom gives it', async (option, text) => {
  expect(await maelstrom('echo', `-w echo ${option}`)).toMatchObject({ code: 0, out: expect.stringContaining(text) });
});

test('with --rate 0, no request is sent, and no rule of the workload is said to hold', async () => {
  const { valid, requests, checks } = JSON.parse((await maelstrom('echo', '-w echo --rate 0 --json')).out);
  const names = checks.map(({ name }) => name);
  expect([valid, requests.echo.sent]).toEqual([true, 0]);
  expect(names).toContain('answers init');
  expect(names).not.toContain('same echo');
});

test.each([
  ['--log-net-send', /^\S+ n\d send: .*"echo_ok"/gm, ' recv: '],
  ['--log-net-recv', /^\S+ n\d recv: .*"type":"echo"/gm, ' send: '],
])('%s prints each message of its direction, and does not change the run', async (option, line, other) => {
  const plain = JSON.parse((await maelstrom('echo', '-w echo --json')).out);
  const { out, err } = await maelstrom('echo', `-w echo --json ${option}`);
  expect(JSON.parse(out)).toEqual(plain);
  expect(err.match(line)).toHaveLength(plain.requests.echo.sent);
  expect(err).not.toContain(other);
});

describe('a failure', () => {
  const SMALL = 'found/unique-ids-unique-ids-small.yaml';
  const BIN = ['--bin', programPath('unique-ids'), '--bin-arg=counts alone'];

  test('is saved, shrunk and explained, with the commands that open it', async () => {
    const { code, out } = await maelstrom('unique-ids', '-w unique-ids --node-count 2 --out found', 'counts alone');
    expect(code).toBe(1);
    expect(unwrap(out)).toMatch(/returned an id that n\d had returned before/);
    expect(out).toContain(`why ${SMALL} --bin ${shellQuote(BIN[1])} --bin-arg="counts alone"`);
    const small = readFileSync(join(folder, SMALL), 'utf8');
    expect(small.match(/generate: /g)).toHaveLength(2);
    expect(small).not.toMatch(/\.cjs|counts alone/);
  });

  test('fails again with the same program, and passes with a fixed one', async () => {
    expect(await run(SMALL, ...BIN)).toMatchObject({
      code: 1,
      out: expect.stringContaining('--bin-arg="counts alone"'),
    });
    expect((await run(SMALL, ...BIN.slice(0, 2))).code).toBe(0);
  });

  test.each(['run', 'why', 'shrink', 'hunt', 'verify'])('starts no program for %s without --bin', async (name) => {
    expect(await run(name, SMALL)).toMatchObject({ code: 2, err: expect.stringContaining('add --bin PROGRAM') });
  });

  test('has a recording that plays without the program', async () => {
    const recorded = await run(SMALL, ...BIN, '--record', 'ids.recording', '--json');
    const { out, err } = await run('replay', 'ids.recording');
    expect(out + err).toContain(JSON.parse(recorded.out).fingerprint ?? JSON.parse(recorded.out).run.fingerprint);
  });
});
