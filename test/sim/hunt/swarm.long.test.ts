/**
 * What the seeds of a hunt make of one part of a scenario. A question is the path of that part, the number of seeds,
 * and what differs from the scenario above it. The answer has each value with the number of its seeds.
 *
 *     > network.latency 20: { hunt: { latency: [ 1ms, 9ms ] } }
 *     > base: {}         when faults end, and what is expected
 *     > varied: {}       what the report says
 */
import { parse } from 'yaml';
import { countEach, indices } from '../../../sim/base/collections.ts';
import { planFromRaw } from '../../../sim/hunt/run.ts';
import { createHuntBase, scenarioForSeed } from '../../../sim/hunt/swarm.ts';
import { suggestFaults, summarizeVariation } from '../../../sim/hunt/variation-summary.ts';
import type { RawMap } from '../../../sim/scenario/raw.ts';
import { inLine } from '../../support/lines-of.ts';
import { SYSTEMS } from '../../support/load-text.ts';
import { systems as index } from '../../support/systems/index-system.ts';
import { testTranscripts } from '../../support/transcripts.ts';

const systems = new Map([...SYSTEMS, ...index]);

testTranscripts('test/sim/hunt/testdata/ranges', (text) => (question) => {
  const [[asked, keys]] = Object.entries(parse(question) as Record<string, RawMap>);
  const scenario = { ...parse(text), ...keys };
  const plan = planFromRaw(scenario, systems);
  const base = createHuntBase(scenario, plan);
  const { durationUs, untilUs, quietClients } = base;
  if (asked === 'base') return [inLine({ durationUs, untilUs, quietClients }), inLine(base.scenario)];
  if (asked === 'varied') return [inLine(summarizeVariation(base))];
  if (asked === 'proposed') return suggestFaults(base, plan.system);
  const [path, seeds] = asked.split(' ');
  const partOf = (drawn: RawMap) => path.split('.').reduce((part, key) => part?.[key] as RawMap, drawn);
  const parts = indices(Number(seeds)).map((seed) => inLine(partOf(scenarioForSeed(base, String(seed), systems))));
  return [...countEach(parts)].map(([part, count]) => `${count} × ${part}`);
});
