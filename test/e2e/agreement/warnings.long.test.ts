/** Each row of the table of warnings reaches each tool with the same text, or the table says why not. */
import { afterAll, describe, expect, test } from 'vitest';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import { estimateRows } from '../../../extensions/study/cli/tables.ts';
import { listWarnings } from '../../../extensions/study/warnings.ts';
import { explain, search } from '../../../lib/index.ts';
import { simulate } from '../../../lib/test.ts';
import { computeStatistics } from '../../../player/view-model/statistics.ts';
import { formatWarning } from '../../../sim/contract/advice.ts';
import { findException, findWarnings, WARNINGS } from '../../../sim/report/warnings/table.ts';
import { runStudy } from '../../extensions/support/study.ts';
import { captureWarnings, runOnce, toScenario } from '../../support/sim/tools.ts';
import { WARNED_RUNS } from './warned-runs.ts';

afterAll(stopProcesses);

/** What the user of each tool reads. */
const TOOLS = {
  report: ({ json }) => json.warnings,
  ui: ({ simulation }) => computeStatistics(simulation).warnings,
  study({ system, text, kind, metric = 'expectations met' }) {
    const results = runStudy(system, text, { measure: metric });
    expect(estimateRows(results)[1].at(-1)).toContain(kind);
    return listWarnings(results);
  },
  library({ system, text, metric }) {
    const printed = captureWarnings();
    // A copy, because each warning is printed only once for a system.
    const run = simulate({ ...system }, text).finish();
    void (metric === undefined ? run.failures : run.metric(metric));
    return printed;
  },
  why: async ({ system, text }) => explain(system, text, { events: 30_000 }),
  async search({ system, text }) {
    captureWarnings();
    return (await search(system, text, { runs: 1 })).warnings;
  },
};

/** These report what happened in the run or in a file, which no single change remedies. */
const WITHOUT_REMEDY = [
  ...['not joined', 'refused API', 'died out', 'unused sessions'],
  ...['missing field', 'no success', 'idle workload', 'overdue'],
];

describe('all tools show a warning with the same text, unless the table of warnings exempts a tool', () => {
  test.each(Object.keys(WARNINGS))('the warning of the kind "%s"', async (kind) => {
    expect(WARNED_RUNS, 'each kind needs a run in warned-runs.ts').toHaveProperty([kind]);
    const { system, keys, metric } = WARNED_RUNS[kind];
    const text = toScenario(system, keys);
    const { simulation, json } = runOnce(system, text);
    const found = [...(json.warningDetails ?? []), ...findWarnings(simulation, 'study')];
    expect(found.map((each) => each.kind)).toContain(kind);
    if (!WITHOUT_REMEDY.includes(kind))
      expect(
        found.some((each) => each.kind === kind && each.remedy),
        'the warning has a remedy',
      ).toBe(true);
    const sentence = JSON.stringify(formatWarning(found.find((each) => each.kind === kind))).slice(1, -1);
    for (const [tool, read] of Object.entries(TOOLS)) {
      if (findException(kind, tool) !== null) continue;
      const shown = await read({ system, text, kind, metric, simulation, json });
      expect.soft(JSON.stringify(shown), tool).toContain(sentence);
    }
  });
});
