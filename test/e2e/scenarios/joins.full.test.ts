/** The UIs show warnings during a run, so the report at its end is not enough. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { findNotJoined } from '../../../sim/report/warnings/setup.ts';
import { loadText } from '../../support/load-text.ts';
import { SINGLE_RUNS } from '../../support/shipped.ts';

test.each(SINGLE_RUNS)('%s never says that a process could not join', (file) => {
  const { plan } = loadText(readFileSync(file, 'utf8'), { file });
  if (plan.system.membership.isOutside === undefined && plan.churn.length === 0) return;
  const simulation = new Simulation({ ...plan, expect: [] }, { gauges: false });
  const texts = new Set<string>();
  for (let step = 1; step <= 1000; step++) {
    simulation.runUntil(Math.round((step * plan.durationUs) / 1000));
    for (const { evidence } of findNotJoined({ simulation })) texts.add(evidence);
  }
  expect([...texts]).toEqual([]);
});
