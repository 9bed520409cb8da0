/** The outputs of a real process that is killed, redirected, or limited in the size of its files. */

import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { sim } from '../../support/cli/fake-shell.ts';
import { eventually } from '../../support/eventually.ts';
import { root } from '../../support/repository.ts';

const NODE = `'${process.execPath}' scripts/sim.mjs`;

const SCENARIO = `# Shows: a small ring.
system: chord
nodes: 16
duration: 2m
config: { idBits: 16 }
workload: [ { lookup: { rate: 5/s } } ]
expect: [ { ideal ring: always } ]
`;

let folder = '';
const at = (name: string) => join(folder, name);
const textOf = (name: string) => readFileSync(at(name), 'utf8');

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerscope-outputs-'));
  writeFileSync(at('ring.yaml'), SCENARIO);
  writeFileSync(at('old'), 'precious');
  writeFileSync(at('keys'), 'at 1s\nat 2s\n3\nat 3s\n4\nat 4s\nq\n');
});
afterEach(() => rmSync(folder, { recursive: true }));

/** The command, called from the folder; without a terminal. */
const run = (...args: string[]) => sim(args, { systems, env: { INIT_CWD: folder } });

/** The command as a process, by a line for the shell. */
function started(line: string) {
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_|FORCE_COLOR|NODE_OPTIONS|VITEST|INIT_CWD)/i.test(name)),
  );
  return spawn('sh', ['-c', line], { cwd: root, env });
}

async function ended(line: string): Promise<{ readonly code: number | null; readonly out: string }> {
  const child = started(line);
  let out = '';
  child.stdout.on('data', (text) => {
    out += text;
  });
  const code = await new Promise<number | null>((resolve) => child.on('close', resolve));
  return { code, out };
}

/** No file may grow beyond that: the system refuses to write more, as on a disk that is full. */
const within = (kilobytes: number) => `ulimit -f ${kilobytes * 2}; exec ${NODE}`;

describe('a file that already exists', () => {
  it('stays complete when the run is killed, with a draft next to it', async () => {
    writeFileSync(at('older'), 'also precious');
    const outputs = `--force --trace ${at('old')} --record ${at('older')}`;
    const child = started(`exec ${NODE} ${at('ring.yaml')} --set duration=1000h --quiet ${outputs}`);
    // While a draft is written again, there is a draft of it too.
    const drafts = () => readdirSync(folder).filter((name) => /^\w+\.\d+-\d+\.part$/.test(name));
    await eventually('two drafts', () => drafts().length === 2);
    child.kill('SIGKILL');
    await new Promise((resolve) => child.on('close', resolve));
    expect([textOf('old'), textOf('older')]).toEqual(['precious', 'also precious']);
    expect(drafts().sort()).toEqual([expect.stringMatching(/^old\.\d+-0/), expect.stringMatching(/^older\.\d+-0/)]);
  });
});

describe('an output', () => {
  it('may be a device or a pipe without --force, and appends to redirected output', async () => {
    expect((await run('ring.yaml', '--quiet', '--trace', '/dev/null')).code).toBe(0);
    const command = `${NODE} ${at('ring.yaml')} --quiet --trace /dev/stdout >> ${at('old')}`;
    expect((await ended(command)).code).toBe(0);
    expect(textOf('old')).toMatch(/^precious\{"type":"trace",(?:.*\n)+\{"type":"end",.*\}\nA small ring\.\n/);
  });
});

describe('a full disk', () => {
  it('ends the files but not the run, and the report says how much of each is valid', async () => {
    const outputs = `--trace ${at('t')} --record ${at('r')}`;
    const { code, out } = await ended(`${within(4)} ${at('ring.yaml')} --quiet ${outputs}`);
    expect(code).toBe(2);
    expect(out).toContain('ring.yaml: ');
    const partOf = (name: string) => readdirSync(folder).find((file) => file.startsWith(`${name}.`)) ?? '';
    const goodUpTo = (name: string) =>
      Number(new RegExp(`/${partOf(name)} is incomplete: .*\\.\nIt is valid up to event (\\d+), at `).exec(out)?.[1]);
    const lines = textOf(partOf('t')).split('\n');
    expect(lines.at(-1)).toBe('');
    expect(JSON.parse(lines.at(-2) ?? '').n).toEqual(goodUpTo('t'));
    expect(readRecording(readFileSync(at(partOf('r'))), 'r').ended.event).toBe(goodUpTo('r'));
  });

  it('does not change the old file, and the JSON report says so', async () => {
    const { code, out } = await ended(`${within(100)} ${at('ring.yaml')} --json --quiet --force --trace ${at('old')}`);
    const { result, incomplete } = JSON.parse(out);
    expect(code).toBe(2);
    expect(result).toBe('passed');
    expect(textOf('old')).toBe('precious');
    expect(incomplete).toEqual([
      {
        file: expect.stringMatching(/old\.\d+-0\.part$/),
        why: 'the file has reached the size limit',
        reached: { event: expect.any(Number), us: expect.any(Number) },
        toReplace: at('old'),
      },
    ]);
  });

  it('ends a cast only', async () => {
    const { code, out } = await ended(`${within(16)} ${at('ring.yaml')} --keys ${at('keys')} --cast ${at('c')}`);
    expect(code).toBe(2);
    expect(out).toMatch(/c\.\d+-0\.part is incomplete: .*\.\nIt is valid for its first [\d.]+ s\.\n$/);
  });
});
