/** With `version: 0.4.0`, each seed of a hunt gives the run that this version wrote into its journal. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runScenario } from '../../sim/tools/hunt/run.ts';
import { scenarioForSeed } from '../../sim/tools/hunt/swarm.ts';
import { hunted, systems } from '../support/cli/commands.ts';
import { isLong } from '../support/long.ts';

const [header, ...results] = readFileSync(new URL('old/0.4.0/hunt/out/journal.ndjson', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line));
const base = hunted(`${header.scenario}version: 0.4.0\n`);

// Later versions give other scenarios for the seeds 4 and 8.
test.each(results.filter(({ seed }) => isLong || seed === 4 || seed === 8))('seed $seed', ({ seed, fingerprint }) => {
  expect(runScenario(scenarioForSeed(base, String(seed), systems), { systems }).fingerprint).toBe(fingerprint);
});
