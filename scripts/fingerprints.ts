/**
 * `npm run maintain fingerprints`: pins the run of each shipped scenario, and renews the two pages of the
 * manual that quote a fingerprint. No other command does this, because a run must change only on purpose.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import type { Report } from '../sim/report/report.ts';
import { SINGLE_RUNS } from '../test/support/shipped.ts';

function pin(file: string): Pick<Report['run'], 'events' | 'fingerprint'> {
  const args = ['scripts/sim.mjs', file, '--json', '--quiet'];
  // A failed expectation is left to `shipped.test.ts`.
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', maxBuffer: Infinity });
  if (stdout === '') throw new Error(stderr);
  const { events, fingerprint } = (JSON.parse(stdout) as Report).run;
  return { events, fingerprint };
}

const table = Object.fromEntries(SINGLE_RUNS.map((file) => [file, pin(file)]));
writeFileSync('test/e2e/scenarios/fingerprints.json', `${JSON.stringify(table, null, 2)}\n`);

execFileSync(process.execPath, ['scripts/generate.ts', 'docs/trace-format', 'docs/report-format'], {
  stdio: 'inherit',
});
