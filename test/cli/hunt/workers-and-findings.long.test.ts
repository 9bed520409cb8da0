/** The command `hunt`: what it finds, keeps, tells, and how it ends. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test, vi } from 'vitest';
import type { HuntOptions } from '../../../cli/commands/failures.ts';
import { type HuntOverrides, hunt } from '../../../cli/hunt/hunt.ts';
import { systems } from '../../../protocols/registry.ts';
import { runScenario } from '../../../sim/hunt/run.ts';
import { simProcess } from '../../support/cli/as-process.ts';
import { command, plainOf, ROOT } from '../../support/cli/commands.ts';
import { inShell, type Setting, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { eventually } from '../../support/eventually.ts';

const folder = temporaryFolder();
const endless = fileURLToPath(new URL('./endless-worker.ts', import.meta.url));

interface HuntReport {
  readonly seeds: number;
  readonly findings: readonly { key: string; property: string; firstSeed: number; times: number; file: string }[];
}

async function hunted(
  scenario: string,
  options: Partial<HuntOptions>,
  setting: HuntOverrides = {},
  signal?: Setting['signal'],
) {
  const all = {
    seeds: '20',
    from: '1',
    events: '1000000',
    out: join(folder, 'found'),
    json: true,
    color: false,
  } as const;
  const { code, out, err } = await inShell((shell) => hunt(scenario, { ...all, ...options }, shell, setting), {
    systems,
    env: { INIT_CWD: ROOT },
    ...(signal === undefined ? {} : { signal }),
  });
  return { code, report: JSON.parse(out) as HuntReport, err };
}

/** The same by a process, whose threads start sooner. */
async function huntedByUser(scenario: string, seeds: string, workers: string) {
  const out = join(folder, 'found');
  const { code, out: text } = await simProcess([
    ...['hunt', scenario, '--seeds', seeds, '--workers', workers, '--out', out, '--json'],
  ]);
  return { code, report: JSON.parse(text) as HuntReport };
}

describe('hunt', () => {
  test('finds the zombie and other flaws, and saves each as a scenario that fails in the same way', async () => {
    const { code, report } = await huntedByUser('scenarios/hunt/gossip.yaml', '4', '2');
    expect(code).toBe(1);
    expect(report.seeds).toBe(4);
    const properties = report.findings.map(({ property }) => property);
    expect(properties).toContain('no zombie');
    expect(new Set(report.findings.map(({ key }) => key)).size).toBe(report.findings.length);
    for (const { key, file } of report.findings) {
      const { failures } = runScenario(plainOf(readFileSync(file, 'utf8')), { systems });
      expect(failures.map((failure) => failure.key)).toContain(key);
    }
  });

  test('finds the same with one worker as with three', async () => {
    const one = await huntedByUser('scenarios/hunt/chord.yaml', '8', '1');
    const three = await huntedByUser('scenarios/hunt/chord.yaml', '8', '3');
    expect(three.report).toEqual(one.report);
    expect(one.report.findings.some(({ property }) => / ring$/.test(property))).toBe(true);
  });

  test('replaces a thread that dies and loses no seed; a seed at which each dies is a finding', async () => {
    vi.stubEnv('PEERSCOPE_TEST_FOLDER', folder);
    const worker = fileURLToPath(new URL('./dying-worker.ts', import.meta.url));
    const { report, err } = await hunted('scenarios/hunt/chord-correct.yaml', { seeds: '8', workers: '1' }, { worker });
    expect(report.seeds).toBe(8);
    expect(report.findings.map(({ key, firstSeed }) => [key, firstSeed])).toEqual([['no defect: the thread dies', 5]]);
    expect(err).toMatch(/threads died and replaced/);
  });

  test('that is interrupted reports what was found so far', async () => {
    const out = join(folder, 'interrupted');
    const lines = () => readFileSync(join(out, 'journal.ndjson'), 'utf8').split('\n').length;
    const { code, report } = await hunted(
      'scenarios/hunt/superpeer.yaml',
      { seeds: '100000', workers: '1', out },
      {},
      { name: 'SIGINT', once: () => eventually('a seed is in the journal', () => lines() > 2) },
    );
    expect(code).toBe(130);
    expect(report.seeds).toBeGreaterThan(0);
    expect(report.seeds).toBeLessThan(100_000);
  });

  test('that is interrupted does not wait for the runs under way', async () => {
    vi.stubEnv('PEERSCOPE_TEST_FOLDER', folder);
    const { code, report } = await hunted(
      'scenarios/hunt/superpeer.yaml',
      { workers: '1' },
      { worker: endless },
      { name: 'SIGINT', once: () => eventually('a run begins', () => existsSync(join(folder, 'begun'))) },
    );
    expect([code, report.seeds]).toEqual([130, 0]);
  });

  test('does not wait for the runs in progress when its time is over', async () => {
    const options = { workers: '1', minutes: '0.001' };
    const { code, report } = await hunted('scenarios/hunt/superpeer.yaml', options, { worker: endless });
    // Without any run the hunt is undecided.
    expect([code, report.seeds]).toEqual([1, 0]);
  });

  test('refuses a scenario whose hunt makes a wrong one', async () => {
    const { code, err } = await command(['hunt', 'scenarios/hunt/gossip.yaml', '--set', 'hunt.faults=[{smash: n1}]']);
    expect(code).toBe(2);
    expect(err).toMatch(/^--set hunt.faults: hunt.faults.0.smash: found unknown key "smash"/);
  });
});
