/**
 * What "why?" says of failures whose causes are known. A question is what is asked about, and what differs from the
 * scenario above it. Behind a sentence stand its processes, and the change that it offers.
 *
 *     > failure: {}            the first failed expectation
 *     > story: {}              the same as `shrink` tells it
 *     > answer 0: {}           an operation
 *     > message 1.02s: {}      the first message in flight then
 *     > true 2s: {}            the first expected property at that time; also `not true`
 */

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { engineBugFailure } from '../../../sim/hunt/failure.ts';
import { planFromRaw, runPlan } from '../../../sim/hunt/run.ts';
import { type Plan, parseDuration, SECOND, Simulation } from '../../../sim/index.ts';
import type { RawMap } from '../../../sim/scenario/raw.ts';
import {
  buildCausalTrace,
  causalTraceWithin,
  explainFailure,
  formatCausalTrace,
} from '../../../sim/why/causal-trace.ts';
import { explain } from '../../../sim/why/explain.ts';
import { failureQuestion, runToCompletion, type WhyQuestion } from '../../../sim/why/question.ts';
import { plainOf } from '../../support/cli/commands.ts';
import { inLine } from '../../support/lines-of.ts';
import { testTranscripts } from '../../support/transcripts.ts';
import { systems } from './relays.ts';

const always = () => true;
const failureIn = (plan: Plan) => runPlan(plan, {}).failures[0];

function questionAbout(asked: string, plan: Plan): WhyQuestion {
  if (asked === 'failure') return failureQuestion(failureIn(plan));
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

testTranscripts('test/sim/why/testdata/cases', (text) => (line) => {
  const [[asked, keys]] = Object.entries(parse(line) as Record<string, RawMap>);
  const plan = planFromRaw({ ...parse(text), ...keys }, systems);
  if (asked === 'story') return formatCausalTrace(buildCausalTrace(plan, failureIn(plan), always));
  const { question, sentences, steps } = runToCompletion(explain(plan, questionAbout(asked, plan), always));
  return [
    question,
    ...sentences.flatMap(({ text, processes, without, set }) => [
      `${text} ${inLine(processes)}`,
      ...(without || set ? [`    ${inLine(without ?? set)}`] : []),
    ]),
    ...steps.map(({ step, text }) => `  ${step.event.number}: ${text}`),
  ];
});

const planWith = (keys: string): Plan =>
  planFromRaw(plainOf(`{ system: relays, duration: 9s, nodes: 3, ${keys} }`), systems);

const CRASH = 'faults: { at: 1s, crash: 0 }, expect: { careful or quick: always }';

/** The same plan, in which the machine does this first. */
function withHandler(
  plan: Plan,
  first: (ctx: Parameters<Plan['system']['roles'][string]['machine']['handle']>[2]) => void,
): Plan {
  const { relay } = plan.system.roles;
  const handle: typeof relay.machine.handle = (state, input, ctx) => {
    first(ctx);
    return relay.machine.handle(state, input, ctx);
  };
  return { ...plan, system: { ...plan.system, roles: { relay: { ...relay, machine: { ...relay.machine, handle } } } } };
}

test('an explanation is final only at its end, and is given only if it has more sentences', () => {
  const plan = planWith(CRASH);
  const given = [...explain(plan, failureQuestion(failureIn(plan)), always)].filter((each) => each !== undefined);
  expect(given.map(({ sentences, isFinal }) => [sentences.length, isFinal])).toEqual([
    [2, false],
    [3, false],
  ]);
});

test('without time for the run itself, there is only the question', () => {
  const plan = planWith('config: { beat: 10ms }, faults: { at: 5s, crash: 0 }, expect: { few are down: always }');
  const failure = failureIn(plan);
  const sentences = [{ text: 'There was no time to try everything.', processes: [] }];
  expect(runToCompletion(explain(plan, failureQuestion(failure), () => false))).toEqual({
    ...{ question: 'Why?', sentences, steps: [], isFinal: true },
  });
  expect(causalTraceWithin(plan, failure, () => false)).toEqual({
    fromUs: 0,
    lines: [{ us: 5 * SECOND, event: failure.event, text: 'there was no time to find out what led to it', times: 1 }],
    ending: 'few are down: too many are down',
    endUs: 5 * SECOND,
  });
});

test('a bug of the engine has no sentences, and its story ends before its event', () => {
  const plan = planWith('script: [ { at: 1s, call: { node: 1 } }, { at: 1s, call: { node: 2 } } ]');
  const run = new Simulation(plan);
  run.runUntil(SECOND);
  const defect = engineBugFailure(new Error('it broke\nbadly'), run);
  expect(explainFailure(plan, defect, always)).toEqual([]);
  expect(formatCausalTrace(buildCausalTrace(plan, defect, always))).toEqual([
    '1s  nothing relevant happened before',
    '1s  a client asks relay-1: call',
    '1s  no defect: it broke',
  ]);
});

test('a broken rule is about its process, and `shrink` shows only the first line of a sentence', () => {
  const plan = withHandler(planWith('script: { at: 1s, call: { node: 2, hops: 2 } }'), ({ self }) => {
    if (self === 0) throw new Error('one\ntwo');
  });
  const failure = failureIn(plan);
  expect(runToCompletion(explain(plan, failureQuestion(failure), always)).sentences[0].processes).toEqual([0]);
  expect(explainFailure(plan, failure, always)).toMatchInlineSnapshot(`
    [
      "relay-0 threw on datagram: one",
      "Without "a client asks relay-2: call" at 1s, it would not have happened.",
    ]
  `);
});
