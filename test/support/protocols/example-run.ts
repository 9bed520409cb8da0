// A small run as a text: its operations with their results and verdicts, the violated properties, and the metrics.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { Texts } from '../../../player/wording/texts.ts';
import { formatNumber, type ProtocolTypes } from '../../../sim/index.ts';
import { type AnySystem, runPlan } from './runs.ts';
import { allOperations, planFrom } from './scenarios.ts';
import { sections } from './words.ts';

/**
 * Runs a scenario in short YAML for 12 seconds, with all operations, and compares it with
 * `testdata/example-run.txt`. Only the metrics that this file lists are compared, so that a new metric
 * fails no test here. To include one, add a line with its name and any value.
 */
export async function expectExampleRun<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string) {
  const common = `duration: 12s, network: { latency: { uniform: [10ms, 90ms] } }, ${allOperations(system, '0.3/s')}`;
  const plan = planFrom(system, `${common}, ${scenario}`);
  const { simulation, judged, summary } = runPlan(system, { ...plan, check: 'event' });
  const texts = new Texts(system as never, simulation.world as never);
  const operations = simulation.history.map(({ issuer, operation, outcome, judgement }) => {
    const { verdict, why, measures = {} } = judgement ?? { verdict: 'no answer' };
    const result = outcome === null ? 'nothing' : texts.outcome(outcome as never);
    const numbers = formatMetrics(measures).map((text) => ` (${text})`);
    const rating = [verdict, why].filter(Boolean).join(': ') + numbers.join('');
    return `${texts.name(issuer)}: ${texts.operation(operation as never)} → ${result}: ${rating}`;
  });
  const violations = simulation.monitors.flatMap(({ name, lastViolation }) =>
    lastViolation === null ? [] : `${name}: ${lastViolation.message}`,
  );
  const gauges = formatMetrics(system.gauges?.(simulation.world, judged) ?? {});
  const file = join(expect.getState().testPath, '../testdata/example-run.txt');
  const listed = new Set(readFileSync(file, 'utf8').split('\n').map(removeValue));
  const isListed = (line: string) => listed.has(removeValue(line));
  const metrics = { gauges: gauges.filter(isListed), summary: formatMetrics(summary).filter(isListed) };
  await expect(sections({ operations, violations, ...metrics })).toMatchFileSnapshot(file);
}

const removeValue = (line: string) => line.replace(/ (no value|\S+)$/, '');

function formatMetrics(metrics: Readonly<Record<string, number>>): string[] {
  return Object.entries(metrics).map(
    ([name, value]) => `${name} ${Number.isNaN(value) ? 'no value' : formatNumber(value, 3)}`,
  );
}
