/** What a command writes: no existing file is lost, and a full disk ends a file, not a run. */

import {
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readRecording } from '../../../sim/recording/read.ts';
import { sim } from '../../support/cli/fake-shell.ts';
import { needs } from '../../support/needs.ts';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const SCENARIO = 'system: greeters\nnodes: 2\nduration: 3s\nexpect: [{ all are up: always }]\n';

let folder = '';
const at = (name: string) => join(folder, name);
const textOf = (name: string) => readFileSync(at(name), 'utf8');

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'peerscope-outputs-'));
  writeFileSync(at('few.yaml'), SCENARIO);
  writeFileSync(at('old'), 'precious');
  writeFileSync(at('keys'), 'at 1s\nq\n');
});
afterEach(() => rmSync(folder, { recursive: true }));

/** The command, called from the folder; without a terminal. */
const run = (...args: string[]) => sim(args, { env: { INIT_CWD: folder } });

describe('a file that already exists', () => {
  it.each([
    ['--trace', ['few.yaml', '--quiet', '--trace', 'old']],
    ['--record', ['few.yaml', '--quiet', '--record', 'old']],
    ['--cast', ['few.yaml', '--keys', 'keys', '--cast', 'old']],
    ['--out', ['shrink', 'few.yaml', '--set', 'faults=[{at: 1s, crash: greeter-1}]', '--quiet', '--out', 'old']],
  ])('is not replaced by %s without --force, and nothing is run', async (option, args) => {
    const { code, out, err } = await run(...args);
    expect(code).toBe(2);
    expect(out).toBe('');
    expect(err).toBe(`${option}: old already exists; --force replaces it\n`);
    expect(textOf('old')).toBe('precious');
  });

  it('is not replaced by shrink without --out', async () => {
    writeFileSync(at('few-small.yaml'), 'precious');
    const fails = 'faults=[{at: 1s, crash: greeter-1}]';
    const { code, out } = await run('shrink', 'few.yaml', '--set', fails, '--quiet', '--seconds', '1');
    expect(code).toBe(0);
    expect(out).toMatch(/\nThe minimized scenario is in few-small-2\.yaml\n$/);
    expect(textOf('few-small.yaml')).toBe('precious');
  });

  it('is replaced with --force', async () => {
    const { code } = await run('few.yaml', '--quiet', '--force', '--record', 'old');
    expect(code).toBe(0);
    expect(readRecording(readFileSync(at('old')), 'old').ended.how).toBe('complete');
    expect(readdirSync(folder).sort()).toEqual(['few.yaml', 'keys', 'old']);
  });
});

describe('an output', () => {
  it('is refused if another one has the same file, by any name', async () => {
    needs('symbolic links');
    symlinkSync(at('new'), at('link'));
    linkSync(at('old'), at('hard'));
    const pairs = [
      ['new', './new'],
      ['new', 'link'],
      ['link', at('new')],
      ['old', 'hard'],
    ];
    for (const [trace, record] of pairs) {
      const { code, err } = await run('few.yaml', '--quiet', '--force', '--trace', trace, '--record', record);
      expect(code).toBe(2);
      expect(err).toBe(`--record: ${record} is the trace of this run\n`);
    }
    expect(existsSync(at('new'))).toBe(false);
    expect(textOf('old')).toBe('precious');
  });

  it('never replaces an input file, even with --force', async () => {
    needs('symbolic links');
    symlinkSync(at('few.yaml'), at('link'));
    for (const args of [
      ['--trace', 'link'],
      ['--record', './few.yaml'],
      ['--keys', 'keys', '--cast', 'keys'],
    ]) {
      expect((await run('few.yaml', '--force', ...args)).code).toBe(2);
    }
    expect([textOf('few.yaml'), textOf('keys')]).toEqual([SCENARIO, 'at 1s\nq\n']);
  });

  it('of the dashboard never replaces a scenario outside the working directory', async () => {
    mkdirSync(at('below'));
    const args = ['../few.yaml', '--keys', '../keys', '--cast', 'a.cast', '--record', '../few.yaml', '--force'];
    writeFileSync(at('keys'), 'q\n');
    const { code, err } = await sim(args, { env: { INIT_CWD: at('below') } });
    expect([code, err, textOf('few.yaml')]).toEqual([2, expect.stringContaining('an input of this command'), SCENARIO]);
  });

  it("of the dashboard goes to the user's folder", async () => {
    writeFileSync(at('keys'), 'at 1s\nspace\nn\nx\nc\nw\nctrl+u\ntype branch.yaml\nenter\nq\n');
    expect((await run('few.yaml', '--keys', 'keys', '--cast', 'a.cast')).code).toBe(0);
    expect(textOf('branch.yaml')).toMatch(/after-event: \d+, at: 1s, keep-time: true, crash: greeter/);
    expect(textOf('a.cast')).toMatch(/^\{"version":2,/);
  });
});

describe('a full disk', () => {
  it('from the first byte still gives a report', async () => {
    needs('/dev/full');
    const { code, out } = await run('few.yaml', '--quiet', '--trace', '/dev/full');
    expect(code).toBe(2);
    expect(out).toMatch(/\n\n\/dev\/full was not written: no space left on the device\.\n/);
  });
});

it('outputs', async () => {
  const env = copiedFolder({ 'own/lessons/notes.txt': '' });
  await compareTranscript(`${import.meta.dirname}/testdata/outputs.txt`, { env });
});

it('the user is asked before a file is replaced', async () => {
  const env = copiedFolder();
  await compareTranscript(`${import.meta.dirname}/testdata/replaced.txt`, { env, typed: 'y\n' });
  await compareTranscript(`${import.meta.dirname}/testdata/kept.txt`, { env, typed: 'no\n' });
});
