/** `verify` and `diff`: two runs that should be one, and two that should not. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { Shell } from '../../cli/shell/shell.ts';
import { verify } from '../../cli/verify/verify.ts';
import { Lockstep, playableFromPlan } from '../../sim/compare/lockstep.ts';
import { digestRun, firstDifference } from '../../sim/compare/run-digest.ts';
import type { System } from '../../sim/index.ts';
import { inShell, temporaryFolder } from '../support/cli/fake-shell.ts';
import { isLong } from '../support/long.ts';
import { CHORD, GOSSIP, planFrom } from '../support/sim/recordings.ts';
import { systems as planted } from './planted.ts';

const PLANTED = fileURLToPath(new URL('./planted.ts', import.meta.url));
const folder = temporaryFolder();

/** The command on one scenario file. */
async function verified(text: string, systems: ReadonlyMap<string, System>, options: object = {}, ownSystems?: string) {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, text);
  const run = (shell: Shell) => verify([file], { seeds: '1', color: false, ...options }, shell);
  const { code, out } = await inShell(run, { systems, ownSystems });
  return { code, out: out.replaceAll(file, 'scenario.yaml') };
}

const scenarioOf = (system: string) => GOSSIP.replace('system: gossip', `system: ${system}`);

describe('verify', () => {
  test.runIf(isLong)('finds no difference if a run depends only on scenario and seed', async () => {
    const { code, out } = await verified(scenarioOf('honest'), planted, { seeds: '3' }, PLANTED);
    expect(out).toMatch(
      /^scenario\.yaml {2}3 seeds, [\d,]+ events: same\n1 scenario, 3 seeds, three runs of each: no difference\.\n$/,
    );
    expect(code).toBe(0);
  });

  test('names the first event that depends on a counter of a module', async () => {
    const { code, out } = await verified(scenarioOf('counting'), planted, {}, PLANTED);
    expect(code).toBe(3);
    expect(out).toMatch(/DIFFERENT with seed 7/);
    expect(out).toMatch(
      /two runs in this process, side by side, differ\n {2}up to event \d+ both agree\n {4}one run: {7}event \d+/,
    );
    const [, agreed, one, other] =
      /up to event (\d+) both agree\n.*one run: +event (\d+), .*\n.*the other run: event (\d+), /.exec(out) ?? [];
    expect([Number(one), Number(other)]).toEqual([Number(agreed) + 1, Number(agreed) + 1]);
    // The planted timer took a sequence number that the other run gave to this very event.
    const [left, right] = [...out.matchAll(/\(sequence (\d+), scheduled by \d+\)/g)].map(([, sequence]) =>
      Number(sequence),
    );
    expect(Math.abs(left - right)).toBe(1);
  });

  test('names the first event that differs in a new process', async () => {
    const { code, out } = await verified(scenarioOf('personal'), planted, {}, PLANTED);
    expect(code).toBe(3);
    const [, agreed, differs] = /up to event (\d+) both agree\n +event (\d+) is the first that differs/.exec(out) ?? [];
    expect(Number(differs)).toBe(Number(agreed) + 1);
    expect(out).toMatch(/at 2[01][.\d]*s \(\d+ us\)/);
  });
});

describe('lockstep', () => {
  test('of the same plan goes to the end of both', () => {
    const lockstep = new Lockstep(playableFromPlan(planFrom(CHORD)), playableFromPlan(planFrom(CHORD)));
    lockstep.play();
    expect(lockstep.diverged).toBe(false);
    expect(lockstep.left.simulation.finished).toBe(true);
    expect(lockstep.agreed).toBe(lockstep.left.simulation.events);
  });

  test('stops exactly at the first event that another setting changes', () => {
    // From the crash of n2 on the two are different scenarios.
    const other = GOSSIP.replace('at: 30s, crash: { nodes: n2', 'at: 30s, crash: { nodes: n3');
    const lockstep = new Lockstep(playableFromPlan(planFrom(GOSSIP)), playableFromPlan(planFrom(other)));
    lockstep.play();
    expect(lockstep.diverged).toBe(true);
    expect(lockstep.left.simulation.nowUs).toBeGreaterThanOrEqual(30_000_000);
    expect(lockstep.left.simulation.nowUs).toBeLessThan(31_000_000);
    expect(lockstep.left.last).not.toEqual(lockstep.right.last);
  });

  test('leaves tracks that agree with those of a run alone', () => {
    const lockstep = new Lockstep(playableFromPlan(planFrom(CHORD)), playableFromPlan(planFrom(CHORD)));
    lockstep.play();
    const { events, nowUs: us, fingerprint } = lockstep.left.simulation;
    const alone = digestRun(planFrom(CHORD));
    expect(alone).toEqual({ events, us, fingerprint, trail: lockstep.checksums });
    expect(firstDifference(alone, alone)).toBeNull();
    const other = digestRun(planFrom(CHORD, [], '4'));
    expect(firstDifference(alone, other)?.agreed).toBeLessThan(20);
  });
});
