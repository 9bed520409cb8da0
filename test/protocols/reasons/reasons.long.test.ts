// A reason is the first sentences of `why`, which each system writes itself. Each must be true by the log
// of the run, and be about the failure. A new kind of sentence needs a claim in its system's file here.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { CASE_FACTOR, isFull } from '../../support/long.ts';
import * as chord from './chord.ts';
import * as gossip from './gossip.ts';
import { supernode, superpeer } from './indexes.ts';
import { harshScenario } from './scenarios.ts';
import { checkSentence, type Failure, Trace } from './trace.ts';

const ORACLES = { chord, gossip, supernode, superpeer };
/** Saying nothing is never false, so this share of the failures of the explained kinds must have a reason. */
const MIN_EXPLAINED = 0.7;
/** Outside `test:all`. Chord has the most kinds of reasons, and few of its lookups are wrong. */
const SAMPLED_RUNS = { chord: 8, gossip: 4, supernode: 2, superpeer: 2 };

test('each system that gives reasons has an oracle', () => {
  const explaining = [...systems.values()].filter(
    ({ explain, properties }) => explain || Object.values(properties).some((each) => each.explain),
  );
  expect(explaining.map(({ name }) => name).sort()).toEqual(Object.keys(ORACLES));
});

test.each(Object.entries(ORACLES))(
  'the reasons of %s agree with the trace, and most failures have one',
  { timeout: 300_000 * Math.max(1, CASE_FACTOR) },
  async (system, { claims, needsReason }) => {
    const reasons: (readonly string[])[] = [];
    const check = (trace: Trace, failure: Failure) => {
      const { sentences, record, property } = failure;
      if (needsReason(trace, failure)) reasons.push(sentences);
      try {
        if (['correct', 'fresh'].includes(record?.judgement.verdict)) expect(sentences).toEqual([]);
        for (const sentence of sentences) checkSentence(sentence, claims, trace, failure);
      } catch (cause) {
        throw new Error(`The reason for ${property ?? `operation ${record.id}`} is wrong: ${sentences.join(' ')}`, {
          cause,
        });
      }
    };
    const property = fc.property(harshScenario(system), (text) => {
      const loaded = loadScenario(text, { file: 'harsh.yaml', systems });
      fc.pre(loaded.ok);
      const trace = new Trace(loaded.plan);
      for (const failure of trace.play()) check(trace, failure);
    });
    const numRuns = Math.ceil((isFull ? 24 : SAMPLED_RUNS[system]) * CASE_FACTOR);
    await fc.assert(property, { numRuns, endOnFailure: true, maxSkipsPerRun: 3 });
    const explained = reasons.filter((sentences) => sentences.length > 0);
    expect(explained.length).toBeGreaterThan(MIN_EXPLAINED * reasons.length);
    if (system === 'chord') expect(explained.join(), 'the plainest reason').toContain('did not know');
  },
);
