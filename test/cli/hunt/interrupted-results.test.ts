import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createJournal, type OpenJournal, resumeJournal } from '../../../cli/hunt/journal.ts';
import { HuntResults } from '../../../cli/hunt/results.ts';
import { runScenario } from '../../../sim/hunt/run.ts';
import { scenarioForSeed } from '../../../sim/hunt/swarm.ts';
import { hunted, planOf, scenario, systems } from '../../support/cli/commands.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();

describe('results of a hunt', () => {
  const base = hunted(scenario('hunt/gossip.yaml'));
  const [second, third, fourth] = [2, 3, 4].map((seed) => ({
    seed,
    ...runScenario(scenarioForSeed(base, String(seed), systems), { systems }),
  }));
  const resultsIn = (out: string, opened: OpenJournal) =>
    new HuntResults({
      base,
      system: planOf(base.scenario).system,
      file: 'gossip.yaml',
      out,
      env: {},
      ...opened,
      from: 2,
      count: 3,
      onFound: () => {},
    });
  const zombies = ({ counterexamples: findings }: HuntResults) =>
    findings.filter(({ failure }) => failure.property === 'no zombie').map(({ firstSeed, file }) => [firstSeed, file]);

  test('leave the plain name of a finding to an earlier seed that was cut off', () => {
    const out = join(folder, 'gap');
    const cutOff = resultsIn(out, createJournal(out, {}, {}));
    cutOff.add(fourth);
    cutOff.add(third);
    expect(readdirSync(out)).toEqual(['journal.ndjson']);
    cutOff.end();
    expect(zombies(cutOff)).toEqual([[3, join(out, 'gossip-no-zombie-seed-3.yaml')]]);

    const resumed = resultsIn(out, resumeJournal(out, {}, {}));
    expect([...resumed.missing()]).toEqual([2]);
    resumed.add(second);
    expect(resumed.tally.seeds).toBe(3);
    expect(zombies(resumed)).toEqual([[2, join(out, 'gossip-no-zombie.yaml')]]);
  });

  test('are all there for the report when they can no longer be written', () => {
    const out = join(folder, 'gone');
    const results = resultsIn(out, createJournal(out, {}, {}));
    rmSync(out, { recursive: true });
    results.add(second);
    expect(results.problem?.message).toBe(`${out}: no more findings can be saved there: there is no such file`);
    expect(zombies(results)).toEqual([[2, null]]);
  });
});
