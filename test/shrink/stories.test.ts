/**
 * The story of a failure, as `shrink` prints it. `> story` tells all of it, and `> story 9` as much as
 * nine runs can find out.
 */

import { runPlan } from '../../sim/hunt/run.ts';
import { buildCausalTrace, causalTraceWithin, formatCausalTrace } from '../../sim/why/causal-trace.ts';
import { loadText } from '../support/load-text.ts';
import { testTranscripts } from '../support/transcripts.ts';

testTranscripts('test/shrink/stories', (text) => {
  const { plan } = loadText(text);
  const [failure] = runPlan(plan, { strict: true }).failures;
  return (question) => {
    const [, runs] = question.split(' ');
    if (runs === undefined) return formatCausalTrace(buildCausalTrace(plan, failure, () => true));
    let left = Number(runs);
    return formatCausalTrace(causalTraceWithin(plan, failure, (events) => events !== undefined || left-- > 0));
  };
});
