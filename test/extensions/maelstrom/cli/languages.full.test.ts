/** The whole command for each language, in processes of its own. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { simProcess } from '../../../support/cli/as-process.ts';
import { root } from '../../../support/repository.ts';
import { hasGo, hasPython, writeProject } from '../../support/languages.ts';
import { programPath } from '../harness.ts';

const example = (name: string) => join(root, 'docs/examples/maelstrom', name);

const OPTIONS = '--node-count 3 --time-limit 4 --rate 10 --nemesis partition --nemesis-interval 1 --shrink-seconds 0';

async function testProgram(workload: string, bin: string, ...args: string[]) {
  const command = ['maelstrom', 'test', '-w', workload, '--bin', bin, '--json', '--out', writeProject({})];
  const { out, err } = await simProcess([...command, ...OPTIONS.split(' '), ...args]);
  expect(err).toBe('');
  return JSON.parse(out);
}

describe.each([
  ['JavaScript', true, programPath('set')],
  ['Python', hasPython(), example('broadcast3.py')],
  ['Go', hasGo(), example('broadcast.go')],
])('broadcast in %s', (_, isInstalled, bin) => {
  test.skipIf(!isInstalled)('is valid, with the same fingerprint in a second process', async () => {
    // The first process has run another seed before.
    const first = await testProgram('broadcast', bin, '--seeds', '2');
    const second = await testProgram('broadcast', bin, '--seed', '2');
    expect(first.valid).toBe(true);
    expect(second.fingerprint).toBe(first.fingerprint);
  });
});

describe.each([
  ['Python', hasPython(), example('broadcast2.py'), []],
  ['Go', hasGo(), example('broadcast.go'), ['--bin-arg', 'hasty']],
])('broadcast in %s that does not repeat messages', (_, isInstalled, bin, args) => {
  test.skipIf(!isInstalled)('loses a value, also in the threads of hunt', async () => {
    const { failure, file } = await testProgram('broadcast', bin, '--seeds', '5', ...args);
    expect(failure.property).toBe('no lost value');
    const hunt = ['hunt', file, '--bin', bin, ...args, '--seeds', '4', '--workers', '2', '--out', writeProject({})];
    expect(await simProcess(hunt)).toMatchObject({ code: 1, out: expect.stringContaining('no lost value') });
  });
});

test.skipIf(!hasPython())('a program that leaks its real process id is caught, and os.getpid is virtual', async () => {
  const folder = writeProject({
    'node.py': readFileSync(example('node.py'), 'utf8'),
    'ids.py': `
import node, sys
pid = __import__(sys.argv[1]).getpid()
node.serve(generate=lambda message, body: node.reply(message, id=pid))`,
  });
  const bin = join(folder, 'ids.py');
  // The ids repeat, so the test is saved as a scenario.
  const { file } = await testProgram('unique-ids', bin, 'os');
  const verify = (module: string) => simProcess(['verify', file, '--bin', bin, '--bin-arg', module, '--seeds', '1']);
  expect((await verify('os')).code).toBe(0);
  const { code, out, err } = await verify('posix');
  expect(code).not.toBe(0);
  expect(out + err).toMatch(/not deterministic.*first time: .*"id": \d+.*second time: .*"id": \d+/s);
});
