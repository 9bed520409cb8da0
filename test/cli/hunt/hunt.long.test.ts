import fs, { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { HuntOptions } from '../../../cli/commands/failures.ts';
import { hunt } from '../../../cli/hunt/hunt.ts';
import { createJournal } from '../../../cli/hunt/journal.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, replace, writeFiles } from '../../support/cli/outside.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { shown } from '../sessions.ts';
import { copiedFolder } from '../transcript.ts';

const worker = join(import.meta.dirname, 'scripted-worker.ts');
const env = copiedFolder({
  'few.yaml':
    'system: greeters\nnodes: 2\nduration: 3s\nfaults: [{ at: 1s, crash: greeter-1 }]\nexpect: [{ all are up: always }]\n',
});
const textOf = (name: string) => readFileSync(join(env.INIT_CWD, name), 'utf8');

function hunted(options: Partial<HuntOptions>, setting: Setting = {}) {
  const all = { seeds: '1', from: '1', events: '1000', workers: '1', out: 'found', color: false, ...options };
  return inShell((shell) => hunt('few.yaml', all, shell, { worker }), { env, tickMs: 0, ...setting });
}

test('each finding gets a page, and an explanation unless its thread has died', async () => {
  const outcome = await hunted({ seeds: '2', explain: true, pages: true });
  expect(
    shown(outcome)
      .replace(/\d\.\d MB/g, 'N MB')
      .replace(/, \d threads? died/, ', N threads died'),
  ).toMatchInlineSnapshot(`
    "few.yaml: 2 seeds, 10 events
      all are up: once, first with seed 1, at 1us
        one is missing
        npm run sim -- shrink found/greeters-all-are-up.yaml
      no defect: once, first with seed 2, at 0us
        the thread that runs it dies: worker exited with code: 1
        npm run sim -- shrink found/greeters-no-defect.yaml
      The seeds differed in: random draws, latency (5ms to 50ms), faults (crash).

    found/greeters-all-are-up.yaml
    Why was "all are up" violated at 707ms?
    greeter-1 is missing.
    What must hold: Nobody is missing.
    Without "crash greeter-1" at 707ms, it would not have happened.
    It stayed false until the end.
    "all are up: always" failed: false at 707ms.

      707ms  crash greeter-1
    ! all are up fails with seed 1: found/greeters-all-are-up.yaml
    ! no defect fails with seed 2: found/greeters-no-defect.yaml
    ! [########################] 2 of 2 seeds, 2,000/s, 2 findings (2 times), N threads died and replaced
    ! found/greeters-all-are-up.html: N MB; open it in a browser
    ! found/greeters-no-defect.html: N MB; open it in a browser
    [exit 1]"
  `);
  expect(readdirSync(join(env.INIT_CWD, 'found')).filter((name) => name.endsWith('.html'))).toHaveLength(2);
  const lines = textOf('found/journal.ndjson')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(lines.find(({ seed }) => seed === 2)).toMatchInlineSnapshot(`
    {
      "cutShort": false,
      "events": 0,
      "failures": [
        {
          "event": 0,
          "key": "no defect: the thread dies",
          "kind": "safety",
          "message": "the thread that runs it dies: worker exited with code: 1",
          "property": "no defect",
          "sinceUs": 0,
          "text": "nothing throws",
          "us": 0,
        },
      ],
      "fingerprint": "",
      "seed": 2,
    }
  `);
});

test('a log gets a line of progress every ten seconds, and a journal whose runs have changed is not resumed', async () => {
  const options = { out: 'passing', from: '3', seeds: '6' };
  expect((await hunted({ ...options, minutes: '100' }, { tickMs: 2_500 })).err).toMatchInlineSnapshot(`
    "[############            ] 3 of 6 seeds, 0.2/s, nothing found
    [########################] 6 of 6 seeds, 0.22/s, nothing found
    [########################] 6 of 6 seeds, 0.2/s, nothing found
    "
  `);
  await expect(hunted({ ...options, resume: true })).rejects.toThrow(
    'passing/journal.ndjson: cannot be resumed: seed 3 now gives another run, so the program has changed',
  );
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
    const { journal } = createJournal('out', { command: 'hunt', scenario: FEW, overrides: [], events: 2_000_000 }, env);
    for (const [seed, fingerprint] of ['', 'another', 'a third'].entries())
      journal.append({ seed, fingerprint, failures: [], events: 1, cutShort: false });
    expect((await sim(['hunt', 'few.yaml', '--resume', '--out', 'out', '--seeds', '1'], { env })).err).toBe(
      'out/journal.ndjson: cannot be resumed: seed 1 now gives another run, so the program has changed\n',
    );
  });
});
