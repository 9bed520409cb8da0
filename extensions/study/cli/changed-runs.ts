/** Tells which results of a study differ from those that another release has left in its journal. */

import type { Shell } from '../../../cli/shell/shell.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import { escapeLine } from '../../../sim/base/escape.ts';
import { counted } from '../../../sim/base/format.ts';
import { hasOtherMetrics } from '../run.ts';
import type { FinishedStudy } from './folder.ts';
import { filterByScenario, type JournalLine, withoutMeasuring } from './journal.ts';

/** Adds a note for each other release in the journal: how many runs have changed. */
export function noteChangedRuns(
  { results, sources, code }: FinishedStudy,
  before: readonly JournalLine[],
  shell: Shell,
): void {
  const old = before.filter((line) => line.code !== code && line.version !== packageJson.version);
  if (old.length === 0) return;
  const runs = new Map(results.runs().map((result) => [result.run, result]));
  const measured = results.study.measures.map(({ name, key = name }) => key);
  // With other measures, such as new defaults, the same run has another hash.
  const keyOf = (set: readonly string[], seed: string) => JSON.stringify([withoutMeasuring(set), seed]);
  const successors = new Map(
    sources.flatMap(({ text }, scenario) => {
      const cells = results.cells().filter(({ cell }) => cell.scenario === scenario);
      const byKey = new Map(cells.flatMap(({ cell, runs }) => runs.map((run) => [keyOf(cell.set, run.seed), run])));
      return filterByScenario(text, old).map((line) => [line.run, byKey.get(keyOf(line.set, line.seed))]);
    }),
  );
  const changed = old.flatMap((line) => {
    const now = runs.get(line.run) ?? successors.get(line.run);
    if (now === undefined) return [];
    const missing = Object.values(now.missing ?? {}).flat();
    const isWithheld = measured.some((name) => name in line.values && missing.includes(name));
    const differs = now.fingerprint !== line.fingerprint || isWithheld || hasOtherMetrics(line, now, measured);
    return differs ? { version: line.version, run: now.run } : [];
  });
  for (const [version, lines] of Map.groupBy(changed, (line) => line.version)) {
    const count = `${new Set(lines.map(({ run }) => run)).size} of ${counted(runs.size, 'run')}`;
    const change = `results of ${count} have changed since ${version ? `version ${version}` : 'an earlier version'}`;
    results.notes.push(`The ${change}.`);
    shell.err.write(`warning: the ${escapeLine(change)}\n`);
  }
}
