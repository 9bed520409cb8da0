import fs, { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import type { HuntOptions } from '../../../cli/commands/failures.ts';
import { codeHash } from '../../../cli/cores/code-hash.ts';
import { hunt } from '../../../cli/hunt/hunt.ts';
import { createJournal } from '../../../cli/hunt/journal.ts';
import { command } from '../../support/cli/commands.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, replace, writeFiles } from '../../support/cli/outside.ts';
import { eventually } from '../../support/eventually.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { copiedFolder } from '../transcript.ts';
import { SEEDS } from './scripted-worker.mjs';

const worker = join(import.meta.dirname, 'scripted-worker.mjs');
const env = copiedFolder({
  'few.yaml':
    'system: greeters\nnodes: 2\nduration: 3s\nfaults: [{ at: 1s, crash: greeter-1 }]\nexpect: [{ all are up: always }]\n',
});
const textOf = (name: string) => readFileSync(join(env.INIT_CWD, name), 'utf8');

function hunted(options: Partial<HuntOptions>, setting: Setting = {}) {
  vi.stubEnv('PEERSCOPE_TEST_FOLDER', env.INIT_CWD);
  const all = { seeds: '1', from: '1', events: '1000', workers: '1', out: 'found', color: false, ...options };
  return inShell((shell) => hunt('few.yaml', all, shell, { worker }), { env, tickMs: 0, ...setting });
}

test('each finding gets an explanation, unless its thread has died', async () => {
  const outcome = await hunted({ seeds: '2', explain: true });
  expect(outcome.code).toBe(1);
  expect(outcome.out).toContain('no defect: once, first with seed 2');
  expect(outcome.out.match(/^found\/.*\nWhy .*violated/gm)).toEqual([
    'found/greeters-all-are-up.yaml\nWhy was "all are up" violated',
  ]);
  expect(textOf('found/journal.ndjson').match(/"seed":\d+/g)).toEqual(['"seed":1']);
});

test('a log gets a line of progress every ten seconds, and a journal whose runs have changed is not resumed', async () => {
  const options = { out: 'passing', from: '3', seeds: '6' };
  expect((await hunted({ ...options, minutes: '100' }, { tickMs: 2_500 })).err).toMatchInlineSnapshot(`
    "[############            ] 3 of 6 seeds, 0.2/s, no findings
    [########################] 6 of 6 seeds, 0.22/s, no findings
    [########################] 6 of 6 seeds, 0.2/s, no findings
    "
  `);
  await expect(hunted({ ...options, resume: true })).rejects.toThrow(
    'passing/journal.ndjson: cannot be resumed: seed 3 now gives another run, so the program has changed',
  );
});

test('a thread that dies is replaced, and its seed is not lost', async () => {
  const { code, err } = await hunted({ out: 'replaced', from: String(SEEDS.diesOnce), seeds: '2' });
  expect(err).toMatch(/2 of 2 seeds.*no findings, 1 thread crashed/);
  expect(code).toBe(0);
});

test('--first counts no seed after the first finding', async () => {
  const { code, out } = await hunted({ out: 'first', from: '0', seeds: '30', first: true, json: true });
  expect(JSON.parse(out)).toMatchObject({ seeds: 2, findings: [{ firstSeed: SEEDS.fails }] });
  expect(code).toBe(1);
});

test('--mutants says beside its verdict how many mutants it has caught, and lists the survivors', async () => {
  const options = ['--mutants', '--seeds', '3', '--workers', '1', '--out', join(env.INIT_CWD, 'mutants')];
  const { code, out } = await command(['hunt', 'famous/raft/storm', ...options]);
  expect(out).toMatch(/No violation in 3 runs\. The hunt caught \d+ of \d+ mutants\./);
  expect(out).toMatch(/caught, after.*does not save on message "append".*survived.*checkQuorum: false/s);
  expect(code).toBe(0);
});

test('an undecided run is no pass', async () => {
  const { code, out } = await hunted({ out: 'undecided', from: String(SEEDS.undecided), seeds: '2', json: true });
  expect(JSON.parse(out)).toMatchObject({ findings: [], undecided: [{ firstSeed: SEEDS.undecided, times: 1 }] });
  expect(code).toBe(1);
});

describe('a run that does not end', () => {
  test('is stopped by a signal, after which the hunt reports', async () => {
    const once = () => eventually('it begins', () => existsSync(join(env.INIT_CWD, `begun-${SEEDS.endless}`)));
    const options = { out: 'endless', from: String(SEEDS.endless), seeds: '2', json: true };
    const { code, out } = await hunted(options, { signal: { name: 'SIGINT', once } });
    expect(JSON.parse(out)).toMatchObject({ asked: 2, seeds: 0 });
    expect(code).toBe(130);
  });

  test('is stopped by --minutes, and a hunt without any run is no pass', async () => {
    await expect(hunted({ out: 'endless', from: String(SEEDS.endless), minutes: '0.001' })).rejects.toThrow(
      '--minutes 0.001: this is not enough for one run of few.yaml',
    );
  });
});

test('a hunt ends when nothing can be saved, after its report', async () => {
  replace(
    fs,
    'appendFileSync',
    (real) => (path: string, text: string) => (text === '' ? real(path, text) : failing('ENOSPC')()),
  );
  await expect(hunted({ out: 'full', from: '3', seeds: '1000000000' })).rejects.toThrow(
    'full: no more findings can be saved there: no space left on the device',
  );
});

describe('before the first thread starts', () => {
  const env = { INIT_CWD: temporaryFolder(), PEERSCOPE_COMMAND: 'ps' };
  const FEW = 'system: greeters\nnodes: 1\nduration: 2s\n';
  const BEATS = Array.from({ length: 200 }, (_, index) => `${1_001 + index}ms`);
  writeFiles(env.INIT_CWD, { 'few.yaml': FEW, 'varied.yaml': `${FEW}hunt: { vary: { config.beat: [${BEATS}] } }\n` });

  test('a hunt tries a few variations of its scenario, always the same ones, before it opens a journal', async () => {
    const beatsMs = new Set<number>();
    const configure: typeof greeters.configure = (said, ...rest) => {
      beatsMs.add(said.beat / 1_000);
      return greeters.configure(said, ...rest);
    };
    const systems = customGreeters(() => undefined, { configure });
    const tried = async () => {
      beatsMs.clear();
      const { err } = await sim(['hunt', 'varied.yaml', '--resume', '--out', 'none'], { env, systems });
      expect(err).toMatch(/^none: there is no journal to resume/);
      return [...beatsMs];
    };
    const first = await tried();
    expect(first.length).toBeGreaterThan(2);
    expect(first.length).toBeLessThan(50);
    expect(await tried()).toEqual(first);
  });

  test('a resumed hunt repeats the first seed that has a fingerprint', async () => {
    const header = { command: 'hunt', code: await codeHash(null), scenario: FEW, overrides: [], events: 2_000_000 };
    const { journal } = createJournal('out', header, env);
    for (const [seed, fingerprint] of ['', 'another', 'a third'].entries())
      journal.append({ seed, fingerprint, failures: [], events: 1, cutShort: false });
    expect((await sim(['hunt', 'few.yaml', '--resume', '--out', 'out', '--seeds', '1'], { env })).err).toBe(
      'out/journal.ndjson: cannot be resumed: seed 1 now gives another run, so the program has changed\n',
    );
  });
});
