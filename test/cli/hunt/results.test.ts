import fs, { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { createJournal, resumeJournal } from '../../../cli/hunt/journal.ts';
import { print, progressText } from '../../../cli/hunt/report.ts';
import { HuntResults } from '../../../cli/hunt/results.ts';
import type { SeedResult } from '../../../sim/hunt/counterexamples.ts';
import { planFromRaw } from '../../../sim/hunt/run.ts';
import { createHuntBase } from '../../../sim/hunt/swarm.ts';
import type { System } from '../../../sim/index.ts';
import type { RawMap } from '../../../sim/scenario/raw.ts';
import { withColourNames } from '../../support/cli/colours.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { failing, replace, withShell } from '../../support/cli/outside.ts';
import { systems } from '../../support/systems/greeters.ts';

const root = temporaryFolder();
const newEnv = () => ({ PEERSCOPE_COMMAND: 'ps', INIT_CWD: mkdtempSync(join(root, 'hunt-')) });
const system = systems.get('greeters') as System;
const SCENARIO = { system: 'greeters', duration: '10s', nodes: 3 };
const baseOf = (scenario: RawMap) => createHuntBase(scenario, planFromRaw(scenario, systems));

function result(seed: number, ...properties: readonly string[]): SeedResult {
  const failures = properties.map((property) => ({
    ...{ property, key: property, message: 'the first line\nthe second line', text: property },
    ...{ us: 2e6, event: 5, sinceUs: 0, kind: property === 'heals' ? ('liveness' as const) : ('safety' as const) },
  }));
  return { seed, failures, events: 10, cutShort: false, fingerprint: 'f', couldFail: false };
}

/** For the seeds 2 to 5. */
function resultsOf(earlier: readonly SeedResult[] = []) {
  const env = newEnv();
  const { journal } = createJournal('out', {}, env);
  const onFound = vi.fn();
  const options = { base: baseOf(SCENARIO), system, file: 'a.yaml', out: 'out', env, from: 2, count: 4 };
  return { results: new HuntResults({ ...options, journal, earlier, onFound }), onFound, env };
}

async function printed(results: HuntResults, scenario: RawMap = SCENARIO, hunted = system) {
  const options = { color: true } as Parameters<typeof print>[2];
  const { out } = await withShell(
    (shell) => print({ file: 'a.yaml', count: 4, base: baseOf(scenario), system: hunted }, results, options, shell),
    { isTerminal: true, ownSystems: 'mine.ts' },
  );
  return withColourNames(out);
}

test('only the seeds that are asked for come from the journal', () => {
  const { results } = resultsOf([1, 2, 5, 6].map((seed) => result(seed)));
  expect([results.seeds, [...results.missing()]]).toEqual([2, [3, 4]]);
  results.count();
  expect([results.seeds, results.tally.seeds]).toEqual([2, 1]);
  results.end();
  expect([results.seeds, results.tally.seeds]).toEqual([2, 2]);
});

test('findings are saved once, until the folder takes no more', async () => {
  const { results, onFound, env } = resultsOf();
  results.add(result(2, 'ring'));
  results.add(result(3, 'ring'));
  replace(fs, 'linkSync', () => failing('EPERM'));
  replace(fs, 'renameSync', () => failing('EDQUOT'));
  results.add(result(4, 'heals'));
  results.add(result(5));
  expect(onFound.mock.calls).toEqual([[result(2, 'ring').failures[0], 2, 'out/greeters-ring.yaml']]);
  expect(results.problem?.message).toBe('out: no more findings can be saved there: your disk quota is full');
  expect(resumeJournal('out', {}, env).earlier.map(({ seed }) => seed)).toEqual([2, 3, 4]);
  expect(progressText(results, 8, 0.002, 1)).toBe(
    '[############            ] 4 of 8 seeds, 2/s, 2 findings (3 times), 1 thread died and replaced',
  );
  expect(await printed(results)).toMatchInlineSnapshot(`
    "<heading>a.yaml: 4 seeds, 40 events</>
    <bad>  ring: 2 times, first with seed 2, at 2s</>
        the first line
    <dim>    npm run sim -- shrink out/greeters-ring.yaml --systems mine.ts</>
    <bad>  heals: once, first with seed 4, in the end</>
        the first line
    <dim>    not saved; --from 4 --seeds 1 finds it again</>
      The seeds differed in: random draws, latency (5ms to 50ms).
    "
  `);
});
