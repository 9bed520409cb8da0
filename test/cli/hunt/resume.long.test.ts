/** A hunt loses nothing: not when it is killed, interrupted, resumed or followed by another one. */
import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { runScenario } from '../../../sim/hunt/run.ts';
import { simProcess } from '../../support/cli/as-process.ts';
import { plainOf, ROOT } from '../../support/cli/commands.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const GOSSIP = 'scenarios/hunt/gossip.yaml';

const folder = temporaryFolder();

const hunt = (out: string, file: string, ...args: string[]) =>
  simProcess(['hunt', file, '--quiet', '--workers', '1', '--out', out, ...args]);

/** As a process, to which something happens as soon as it says that it has found something. */
function huntProcess(out: string, onceFound: (child: ReturnType<typeof spawn>) => void) {
  const command = ['scripts/sim.mjs', 'hunt', GOSSIP, '--workers', '1'];
  const child = spawn(process.execPath, [...command, '--out', out], { cwd: ROOT });
  const output = { out: '', err: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output.out += text;
  });
  let isFound = false;
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    output.err += text;
    if (isFound || !/\d findings? |fails with seed/.test(output.err)) return;
    isFound = true;
    onceFound(child);
  });
  return new Promise<{ code: number | null; out: string; err: string }>((resolve) => {
    child.on('close', (code) => resolve({ code, ...output }));
  });
}

const findingsIn = (out: string) => (existsSync(out) ? readdirSync(out).filter((name) => name.endsWith('.yaml')) : []);

describe('a hunt', () => {
  test('that is killed has written what it found, and --resume ends with the report of an uninterrupted one', async () => {
    const out = join(folder, 'killed');
    const { err } = await huntProcess(out, (child) => child.kill('SIGKILL'));
    const told = [...err.matchAll(/^(.+) fails with seed \d+: (.+)$/gm)];
    expect(findingsIn(out).length).toBeGreaterThanOrEqual(Math.max(1, told.length));
    for (const [, property, file] of told) {
      const { failures } = runScenario(plainOf(readFileSync(file, 'utf8')), { systems });
      expect(failures.map((failure) => failure.property)).toContain(property);
    }
    // It may have been killed in the middle of a line.
    const journal = join(out, 'journal.ndjson');
    truncateSync(journal, readFileSync(journal).length - 5);

    const resumed = await hunt(out, GOSSIP, '--seeds', '3', '--json', '--resume');
    const whole = await hunt(join(folder, 'whole'), GOSSIP, '--seeds', '3', '--json');
    expect(JSON.parse(resumed.out.replaceAll(out, join(folder, 'whole')))).toEqual(JSON.parse(whole.out));
    expect(findingsIn(out)).toEqual(findingsIn(join(folder, 'whole')));
  });

  test('answers two signals at once with its report', async () => {
    const out = join(folder, 'interrupted');
    const { code, out: report } = await huntProcess(out, (child) => {
      child.kill('SIGINT');
      child.kill('SIGTERM');
    });
    // Either may come first.
    expect([130, 143]).toContain(code);
    expect(report).toMatch(/ of 1,000 seeds, .*no zombie: .*shrink\s+\S+gossip-no-zombie\.yaml/s);
  });

  test('writes its findings beside those of the last one', async () => {
    const out = join(folder, 'twice');
    await hunt(out, GOSSIP, '--from', '2', '--seeds', '1');
    const first = join(out, 'gossip-no-zombie.yaml');
    const text = readFileSync(first, 'utf8');
    const { out: report } = await hunt(out, GOSSIP, '--from', '3', '--seeds', '1');
    expect(readFileSync(first, 'utf8')).toBe(text);
    expect(report).toContain('gossip-no-zombie-2.yaml');
    expect(readFileSync(join(out, 'gossip-no-zombie-2.yaml'), 'utf8')).toContain('with seed 3.');
  });

  test('refuses a folder in which it cannot write before it runs a seed', async () => {
    const out = join(folder, 'a-file');
    writeFileSync(out, '');
    const { code, err } = await hunt(out, 'scenarios/hunt/chord-correct.yaml', '--seeds', '1');
    expect([code, err]).toEqual([2, `${out}: nothing can be written there: it is not a folder\n`]);
  });

  test('resumes only what is the same hunt', async () => {
    const out = join(folder, 'other');
    expect((await hunt(out, GOSSIP, '--resume')).err).toMatch(/there is no journal to resume/);
    await hunt(out, GOSSIP, '--seeds', '1');
    const { code, err } = await hunt(out, 'scenarios/hunt/chord.yaml', '--events', '500', '--resume');
    expect([code, err]).toEqual([
      2,
      expect.stringMatching(/because it has other runs\n {2}scenario: .*\n {2}events: /),
    ]);
    // The same version, but a protocol was changed.
    const journal = join(out, 'journal.ndjson');
    writeFileSync(journal, readFileSync(journal, 'utf8').replace(/"fingerprint":"\w+/, '"fingerprint":"0'));
    expect((await hunt(out, GOSSIP, '--resume')).err).toMatch(/seed 1 now gives another run/);
    writeFileSync(journal, readFileSync(journal, 'utf8').replace(/"code":"\w+/, '"code":"0'));
    expect((await hunt(out, GOSSIP, '--resume')).err).toMatch(/code: found "0", expected "\w{20}"/);
  });
});
