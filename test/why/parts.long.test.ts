/** The parts of "why?", each alone. */
import { describe, expect, test } from 'vitest';
import { engineBugFailure } from '../../sim/hunt/failure.ts';
import { planFromRaw, runPlan } from '../../sim/hunt/run.ts';
import { type Plan, SECOND, Simulation } from '../../sim/index.ts';
import type { Fact } from '../../sim/steps/recorder.ts';
import { buildCausalTrace, causalTraceWithin, explainFailure, formatCausalTrace } from '../../sim/why/causal-trace.ts';
import { minimizeSubset } from '../../sim/why/causes.ts';
import { CounterfactualRunner } from '../../sim/why/counterfactual-runner.ts';
import { explain } from '../../sim/why/explain.ts';
import { findFix } from '../../sim/why/fixes.ts';
import { causalChain, relevantMessages } from '../../sim/why/messages.ts';
import {
  failureQuestion,
  planWithInjections,
  processesOf,
  runToCompletion,
  type WhyQuestion,
} from '../../sim/why/question.ts';
import { formatRoughTime, noCauseSentence, sentence } from '../../sim/why/sentences.ts';
import { plainOf } from '../support/cli/commands.ts';
import { systems } from './relays.ts';

const planWith = (keys: string): Plan =>
  planFromRaw(plainOf(`{ system: relays, duration: 9s, nodes: 3, ${keys} }`), systems);
const failureIn = (plan: Plan) => runPlan(plan, {}).failures[0];
const always = () => true;

const CRASH = 'faults: { at: 1s, crash: 0 }, expect: { careful or quick: always }';

function labFor(plan: Plan): CounterfactualRunner {
  const lab = new CounterfactualRunner(plan, failureQuestion(failureIn(plan)), always);
  runToCompletion(lab.record());
  runToCompletion(lab.recordRest());
  return lab;
}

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

describe('a lab', () => {
  test.each([
    [99_999, Infinity, 0],
    [100_000, Infinity, 79],
    [399_999, Infinity, 6 * SECOND],
    [399_999, 2 * SECOND, 2 * SECOND - 1],
    [399_999, 0, 0],
  ])('at event %i, for a question asked at %d, records from %i', (event, startUs, fromUs) => {
    const question = { kind: 'answer', record: { startUs }, event, us: 8 * SECOND } as WhyQuestion;
    expect(new CounterfactualRunner(planWith(CRASH), question, always).fromUs).toBe(fromUs);
  });

  test('gives up a re-run that goes on and on', () => {
    const plan = planWith(`config: { beat: 1s }, ${CRASH}`);
    const lab = labFor(plan);
    const outcomeWith = (beat: number) =>
      runToCompletion(lab.rerun({}, 0, { ...lab.plan, config: { ...(plan.config as object), careful: true, beat } }));
    expect([outcomeWith(600), outcomeWith(500)]).toEqual(['holds', 'other']);
  });

  test('learns nothing from a re-run that cannot be made, or that breaks in another way', () => {
    const lab = labFor(planWith(`config: { beat: 500ms }, ${CRASH}`));
    const throwing = withHandler(lab.plan, () => {
      throw new Error('no way');
    });
    expect(runToCompletion(lab.rerun({}, 0, { ...lab.plan, actions: null } as never))).toBe('other');
    expect(runToCompletion(lab.rerun({}, 0, throwing))).toBe('other');
    expect(runToCompletion(lab.rerun({}, Infinity, throwing))).toBe('other');
  });

  test('tries no traits if the plan does not say what it was made of', () => {
    const { made: _, ...plan } = planWith(CRASH);
    expect(runToCompletion(findFix(labFor(plan)))).toEqual([]);
  });

  test('does not hide an error of `configure`', () => {
    const plan = planWith(CRASH);
    const configure = () => {
      throw new TypeError('a bug');
    };
    const work = explain({ ...plan, system: { ...plan.system, configure } }, failureQuestion(failureIn(plan)), always);
    expect(() => runToCompletion(work)).toThrow('a bug');
  });
});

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

test('a story counts equal lines, and its times end in one column', () => {
  const line = (us: number, times: number) => ({ us, event: 0, text: 'a beat', times });
  const lines = [line(1, 1), line(1_234_000, 2)];
  expect(formatCausalTrace({ fromUs: 0, lines, ending: 'the end\nand more', endUs: 2 * SECOND })).toEqual([
    '   1us  a beat',
    '1.234s  a beat (2 times)',
    '    2s  the end',
  ]);
  expect(formatCausalTrace({ fromUs: 1, lines: [], ending: 'the end', endUs: 61 * SECOND })).toEqual([
    ' 1us  nothing relevant happened before',
    '1m1s  the end',
  ]);
});

test('messages that matter are searched in the last 2,000 steps', () => {
  const { steps } = labFor(
    planWith('config: { beat: 2ms }, faults: { at: 1s, crash: 2 }, expect: { few are down: always }'),
  );
  const reason = { sentences: [], processes: [], matters: () => true };
  const arrivals = steps.slice(-2_000).filter(({ event }) => event.kind === 'datagram');
  expect(steps.length).toBeGreaterThan(2_500);
  expect(relevantMessages(reason, steps, Infinity).map(({ step }) => step.event.number)).toEqual(
    arrivals.map(({ event }) => event.number),
  );
  expect(relevantMessages(reason, steps, 2).map(({ step }) => step)).toEqual(arrivals.slice(-2));
  expect(causalChain(undefined, steps)).toEqual([]);
  // A chain ends with the steps, also with the very first one.
  expect(causalChain(arrivals[0], [arrivals[0]]).map(({ step }) => step)).toEqual([arrivals[0]]);
});

test('changes by hand come behind the actions of the plan', () => {
  const run = new Simulation(planWith(CRASH));
  run.inject({ kind: 'skip', sequence: 9 }, 'by hand');
  expect(planWithInjections(run).actions.map(({ action }) => action.kind)).toEqual(['crash', 'skip']);
});

test.each([
  [{ what: 'drop', drop: { from: 1, to: 2 } }, [1, 2]],
  [{ what: 'event', event: { kind: 'start', process: 3 } }, [3]],
  [{ what: 'event', event: { kind: 'timer', process: 3 } }, []],
  [{ what: 'stopped', process: 4 }, [4]],
  [{ what: 'effect', process: 4 }, []],
  [{ what: 'input', process: 5, input: { from: 6 } }, [6, 5]],
  [{ what: 'input', process: 5, input: { to: 6 } }, [5, 6]],
  [{ what: 'input', process: 5, input: {} }, [5]],
])('%j is about %j', (fact, processes) => {
  expect(processesOf(fact as Fact)).toEqual(processes);
});

test('the fewest items are searched from the end, and are never none', () => {
  const tried: string[] = [];
  const found = minimizeSubset([...'abcde'], function* (kept) {
    tried.push(kept.join(''));
    yield;
    return kept.includes('b');
  });
  expect([runToCompletion(found), tried]).toEqual([['b'], ['ab', 'a', 'b']]);
});

test('words', () => {
  expect([499, 500, 994_400, 1_049_999, 1_050_000].map(formatRoughTime)).toEqual(['0us', '1ms', '994ms', '1s', '1.1s']);
  expect(['a', 'a.', 'a!', 'a?', 'a. b'].map((text) => sentence(text).text)).toEqual(['a.', 'a.', 'a!', 'a?', 'a. b.']);
  const needs = 'It needs no fault, no lost message and no other question.';
  expect([null, 2, 3].map((count) => noCauseSentence(count).text)).toEqual([
    'The cause is not known: nothing that was tried explained it.',
    `${needs} It is a race: with other delays it does not always happen.`,
    `${needs} The protocol did it with all 4 sets of delays that were tried.`,
  ]);
});
