/**
 * Simulates a scenario once for all tests that read its report. The runs are in another process,
 * which cannot generate code from strings, like a web page with a content security policy.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { afterAll, beforeAll, expect } from 'vitest';
import type { Report } from '../../../sim/report/report.ts';
import type { Outcome } from '../../support/cli/fake-shell.ts';

export type Runner = (file: string, flags?: readonly string[]) => Promise<{ code: number; report: Report }>;

export function startRunner(): Runner {
  const outcomes = new Map<string, Promise<Outcome>>();
  const waiting: ((outcome: Outcome) => void)[] = [];
  let child: ChildProcess;
  const failAll = () => {
    for (const resolve of waiting.splice(0)) resolve({ code: -1, out: '', err: 'the other process has ended' });
  };
  beforeAll(() => {
    const execArgv = ['--disallow-code-generation-from-strings'];
    child = fork(new URL('./run-scenarios.ts', import.meta.url), { execArgv });
    child.on('message', (outcome) => waiting.shift()?.(outcome as Outcome));
    child.on('disconnect', failAll).on('error', failAll);
  });
  afterAll(() => void child.kill());

  const request = (args: readonly string[]) =>
    new Promise<Outcome>((resolve) => {
      waiting.push(resolve);
      child.send(args);
    });
  return async (file, flags = []) => {
    const key = JSON.stringify([file, flags]);
    const outcome = outcomes.get(key) ?? request([file, ...flags]);
    outcomes.set(key, outcome);
    const { code, out, err } = await outcome;
    expect(err).toBe('');
    return { code, report: JSON.parse(out) };
  };
}

/** The share of correct responses in a run with these overrides, and its standard error. */
export async function measureCorrectShare(run: Runner, file: string, overrides: readonly string[]) {
  const { report } = await run(
    file,
    overrides.flatMap((override) => ['--set', override]),
  );
  const verdicts = report.operations.flatMap((entry) => entry.verdicts);
  const all = Math.max(
    1,
    verdicts.reduce((sum, { count }) => sum + count, 0),
  );
  const share = verdicts.reduce((sum, { good, count }) => sum + (good ? count : 0), 0) / all;
  return { share, error: Math.sqrt((share * (1 - share)) / all) };
}
