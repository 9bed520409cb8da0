/**
 * What "why?" says of failures whose causes are known. A question is what is asked about, and what differs from the
 * scenario above it. Behind a sentence stand its processes, and the change that it offers. The effort is how often it asked
 * for time, which is once for each re-run and for each 250 events.
 *
 *     > failure: {}            the first failed expectation
 *     > story: {}              the same as `shrink` tells it
 *     > answer 0: {}           an operation
 *     > message 1.02s: {}      the first message in flight then
 *     > true 2s: {}            the first expected property at that time; also `not true`
 */
import { parse } from 'yaml';
import { planFromRaw, runPlan } from '../../sim/hunt/run.ts';
import { type Plan, parseDuration, Simulation } from '../../sim/index.ts';
import type { RawMap } from '../../sim/scenario/raw.ts';
import { buildCausalTrace, formatCausalTrace } from '../../sim/why/causal-trace.ts';
import { explain } from '../../sim/why/explain.ts';
import { failureQuestion, runToCompletion, type WhyQuestion } from '../../sim/why/question.ts';
import { inLine } from '../support/lines-of.ts';
import { testTranscripts } from '../support/transcripts.ts';
import { systems } from './relays.ts';

function questionAbout(asked: string, plan: Plan): WhyQuestion {
  if (asked === 'failure') return failureQuestion(runPlan(plan, {}).failures[0]);
  const [, kind, value] = /^(.*) (\S+)$/.exec(asked) ?? [];
  const run = new Simulation(plan);
  if (kind === 'answer') {
    while ((run.history[Number(value)]?.endUs ?? null) === null && run.step());
    return { kind, record: run.history[Number(value)], event: run.events, us: run.nowUs };
  }
  run.runUntil(parseDuration(value) ?? 0);
  const moment = { event: run.events, us: run.nowUs };
  if (kind === 'message') return { kind, sequence: run.world.inFlight()[0].sequence, ...moment };
  return { kind: 'property', name: plan.expect[0].subject.name, state: kind as 'true', ...moment };
}

testTranscripts('test/why/cases', (text) => (line) => {
  const [[asked, keys]] = Object.entries(parse(line) as Record<string, RawMap>);
  const plan = planFromRaw({ ...parse(text), ...keys }, systems);
  let effort = 0;
  const hasTime = () => ++effort > 0;
  if (asked === 'story')
    return [...formatCausalTrace(buildCausalTrace(plan, runPlan(plan, {}).failures[0], hasTime)), `effort ${effort}`];
  const { question, sentences, steps } = runToCompletion(explain(plan, questionAbout(asked, plan), hasTime));
  return [
    question,
    ...sentences.flatMap(({ text, processes, without, set }) => [
      `${text} ${inLine(processes)}`,
      ...(without || set ? [`    ${inLine(without ?? set)}`] : []),
    ]),
    ...steps.map(({ step, text }) => `  ${step.event.number}: ${text}`),
    `effort ${effort}`,
  ];
});
