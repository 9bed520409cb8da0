/** A system under test that breaks a rule of the contract: what is said of it, by each command and in the dashboard. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { hunt } from '../../cli/hunt/hunt.ts';
import type { Shell } from '../../cli/shell/shell.ts';
import { verify } from '../../cli/verify/verify.ts';
import { type Plan, planOf, Simulation } from '../../sim/index.ts';
import type { Report } from '../../sim/report/report.ts';
import { inShell, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { isLong } from '../support/long.ts';
import { keysOf, openDashboard } from '../support/ui/dashboard.ts';
import { breakers, systems } from './violating-system.ts';

const BREAKERS = fileURLToPath(new URL('./violating-system.ts', import.meta.url));
const SCENARIO = `# Shows: a rule that is broken.
system: breakers
duration: 10s
workload: { ask: { rate: 1/s } }
expect: [ { few greetings: always } ]
`;

const folder = temporaryFolder();
writeFileSync(join(folder, 'rule.yaml'), SCENARIO);

const command = (...args: readonly string[]) => sim([...args], { systems, env: { INIT_CWD: folder } });
const run = (variant: string, ...args: readonly string[]) =>
  command('rule.yaml', '--quiet', '--set', `variant=${variant}`, ...args);

async function reportOf(variant: string, ...args: readonly string[]): Promise<Report> {
  return JSON.parse((await run(variant, '--json', ...args)).out);
}

/** The command's functions, with systems that threads and processes load themselves. */
const inFolder = (act: (shell: Shell) => Promise<number>) =>
  inShell(act, { systems, ownSystems: BREAKERS, env: { INIT_CWD: folder } });

describe('a machine that throws', () => {
  test('is a finding with process, input, message and source line, and exit code 1', async () => {
    const { out, err, code } = await run('throws');
    expect(err).toBe('');
    expect(code).toBe(1);
    expect(out).toContain("n1 threw on datagram: Cannot read properties of undefined (reading 'next')");
    expect(out).toContain('on: n0 → n1: hello');
    expect(out).toMatch(/at wrongTurn \(test\/cli\/violating-system\.ts:\d+:\d+\)/);
    expect(out).not.toMatch(/sim\/(engine|observers|simulation)|defect/);
    expect(out.trimEnd().split('\n').slice(-2).join(' ')).toContain(
      'the system violated the contract rule "no exception"',
    );
  });

  test('is in the --json report, with a command that repeats it', async () => {
    const { breakdown, result, run: told } = await reportOf('throws');
    expect(result).toBe('failed');
    expect(told.ending).toBe('broken');
    expect(breakdown).toMatchObject({
      rule: 'no exception',
      process: 'n1',
      event: told.events,
      timeUs: told.reachedUs,
    });
    expect(breakdown?.stack.every((frame) => frame.includes('test/cli/violating-system.ts:'))).toBe(true);
    const again = (breakdown?.command ?? '').replace('npm run sim -- ', '').split(' ');
    expect(JSON.parse((await command(...again, '--json')).out).breakdown).toEqual(breakdown);
  });

  test('has no effect: it keeps its previous state', () => {
    const simulation = new Simulation(planOf(breakers, { variant: 'throws' }));
    simulation.runUntil(Number.POSITIVE_INFINITY);
    const { contractViolation, world, events } = simulation;
    expect(contractViolation).toMatchObject({ process: 1, event: events });
    expect(world.process(1).state).toEqual({ greetings: [0, 0] });
    expect(simulation.step()).toBe(false);
    expect(simulation.events).toEqual(events);
  });

  test('at its start is reported without a state', async () => {
    const { out, code } = await run('start');
    expect(code).toBe(1);
    expect(out).toContain('n0 threw on start: no place to begin');
  });

  test('is recorded with its event, and replayed up to it', async () => {
    const { code } = await run('throws', '--record', 'broken.recording');
    expect(code).toBe(1);
    const replayed = await command('replay', 'broken.recording', '--json');
    expect(replayed.code).toBe(0);
    expect(JSON.parse(replayed.out).same).toBe(true);
    expect(readFileSync(join(folder, 'broken.recording'), 'utf8')).toContain('how: broken');
  });
});

describe('a broken rule is reported by name', () => {
  test.each([
    ['nothing', 'step returns a state', 'n1 returned no state on datagram'],
    [
      'no kind',
      'valid effects',
      "n1 tried to send a message without a kind: found {}, expected an object such as { kind: 'ping' }",
    ],
    ['no time', 'valid effects', 'n1 set the timer now to -1 us, expected at least 0 us'],
    [
      'for ever',
      'time advances',
      'the timer now of n1 fires forever at one virtual time: it is always set again with zero delay',
    ],
    ['verdict', 'declared verdicts', 'there is a verdict "splendid", but the system declares only: correct'],
    ['judge', 'no exception', 'judge.verdict threw: the judge is lost'],
    ['property', 'no exception', 'properties.few greetings.check threw: the property is lost'],
  ])('%s: always', async (variant, rule, message) => {
    expect((await reportOf(variant)).breakdown).toMatchObject({ rule, message });
    expect((await reportOf(variant, '--strict')).breakdown).toMatchObject({ rule, message });
  });

  test('a mutation: unless the scenario says strict: false', async () => {
    const message = 'n1 threw on datagram: Cannot add property 2, object is not extensible';
    expect((await reportOf('changes')).breakdown).toMatchObject({ rule: 'no mutation', message });
    expect((await reportOf('changes', '--set', 'strict=false')).breakdown).toBeNull();
  });

  test('an undeclared gauge only gives a warning', async () => {
    expect(await reportOf('gauge')).toMatchObject({ breakdown: null, warnings: [expect.stringContaining('"mood"')] });
  });

  test.runIf(isLong)('messages that go round forever without latency', () => {
    const network = { latency: { kind: 'constant', us: 0 } } as const;
    const simulation = new Simulation(planOf(breakers, { variant: 'round and round', network }));
    simulation.runUntil(Number.POSITIVE_INFINITY);
    expect(simulation.contractViolation).toMatchObject({
      rule: 'time advances',
      message: expect.stringMatching(
        /^there are more than 1000000 events at one time: n\d and n\d keep sending hello$/,
      ),
    });
    expect(simulation.events).toBeLessThan(1_001_000);
  });

  test.each([
    ['map', 'plain data', 'n1 returned a state that is not plain data: state.seen is a Map'],
    ['function', 'plain data', 'n1 returned a state that is not plain data: state.later.call is a function'],
    ['undefined', 'plain data', 'n1 returned a state that is not plain data: state.greetings[2] is undefined'],
    ['nan', 'plain data', 'n1 returned a state that is not plain data: state.mean is NaN'],
    ['set', 'plain data', 'n1 returned a send that is not plain data: send.to is a Set'],
  ])('%s: with --strict', async (variant, rule, message) => {
    expect((await reportOf(variant)).breakdown).toBeNull();
    expect((await reportOf(variant, '--strict')).breakdown).toMatchObject({ rule, message });
  });

  test('a system that keeps all rules gives the same run with --strict', async () => {
    const [plain, strict] = [await reportOf('honest'), await reportOf('honest', '--strict')];
    expect(strict.run).toEqual(plain.run);
    expect(strict.result).toBe('passed');
  });
});

describe('a rule that needs frozen states is found', () => {
  test.runIf(isLong)('by hunt, with a scenario that fails again', async () => {
    const options = {
      seeds: '4',
      from: '1',
      workers: '1',
      events: '100000',
      out: 'found',
      json: true,
      color: false,
    } as const;
    const all = { ...options, set: ['variant=changes'], quiet: true } as const;
    const { code, out } = await inFolder((shell) => hunt('rule.yaml', all, shell));
    expect(code).toBe(1);
    const { findings } = JSON.parse(out) as { findings: { property: string; key: string; file: string }[] };
    expect(findings.map(({ property }) => property)).toEqual(['no mutation']);
    expect(findings[0].key).toContain(
      'peer threw on datagram: Cannot add property #, object is not extensible at changes',
    );
    const again = await command(findings[0].file, '--json', '--quiet');
    expect(again.code).toBe(1);
    expect(JSON.parse(again.out).breakdown.rule).toBe('no mutation');
  });

  test.runIf(isLong)('by verify', async () => {
    const options = { seeds: '1', set: ['variant=map'], quiet: true, color: false } as const;
    const { code, out } = await inFolder((shell) => verify(['rule.yaml'], options, shell));
    expect(code).toBe(1);
    expect(out).toContain('BROKEN with seed 1');
    expect(out).toContain('n1 returned a state that is not plain data: state.seen is a Map');
  });
});

test.runIf(isLong)('shrink reduces a scenario in which a machine throws, also with churn', async () => {
  const churn = 'churn=[{ joins: 1/s, leaves: 0.5/s }]';
  const args = ['--set', 'variant=throws', '--set', churn, '--seconds', '5', '--out', join(folder, 'small.yaml')];
  const { out, code } = await command('shrink', 'rule.yaml', ...args, '--quiet', '--json');
  expect(code).toBe(0);
  const { property, events } = JSON.parse(out);
  expect(property).toBe('no exception');
  expect(events.after).toBeLessThanOrEqual(events.before);
  const small = await command('small.yaml', '--quiet');
  expect(small.code).toBe(1);
  expect(small.out.includes("(reading 'next')")).toBe(true);
});

describe('the dashboard', () => {
  const plan = planOf(breakers, { variant: 'throws', durationUs: 10_000_000 }) as unknown as Plan;

  test('stops at the event at which a machine threw, shows it, and can step back', () => {
    const { session, clock, press, screen } = openDashboard(plan);
    press('space');
    clock.pass(9_000);
    const { events } = session.player.simulation;
    expect(screen()).toContain('The run ends here: contract violation');
    expect(screen()).toMatch(/at wrongTurn \(test\/cli\/violating-system\.ts/);
    expect(screen()).toMatch(/✗ violated +at 3.0s "no exception"/);
    expect(clock.isIdle).toBe(true);
    press('escape', 'left');
    expect(session.player.simulation.events).toBe(events - 1);
    expect(screen()).not.toContain('no exception');
    press('right');
    clock.pass(100);
    expect(session.player.simulation.events).toBe(events);
    expect(screen()).toContain('The run ends here: n1 threw on datagram');
  });

  test('rejects actions at that event, because the run has ended', () => {
    const { session, press, screen } = openDashboard(plan);
    press('end', 'escape', ...keysOf('xj'));
    expect(screen()).toContain('Step back first');
    expect(session.player.timelines).toHaveLength(1);
  });
});
