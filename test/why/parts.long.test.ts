/** The parts of "why?", each alone. */
import { describe, expect, test } from 'vitest';
import { defectOf } from '../../sim/hunt/failure.ts';
import { planFromPlain, runPlan } from '../../sim/hunt/trial.ts';
import { type Plan, SECOND, Simulation } from '../../sim/index.ts';
import type { Fact } from '../../sim/steps/recorder.ts';
import { fewest } from '../../sim/why/causes.ts';
import { cureOf } from '../../sim/why/cures.ts';
import { explain } from '../../sim/why/explain.ts';
import { Lab } from '../../sim/why/lab.ts';
import { chainTo, mattering } from '../../sim/why/messages.ts';
import { finished, planWithInjections, processesOf, type Question, questionOf } from '../../sim/why/question.ts';
import { near, noCauseSentence, sentence } from '../../sim/why/sentences.ts';
import { storyOf, storyText, storyWithin, whyFails } from '../../sim/why/story.ts';
import { plainOf } from '../hunt/support.ts';
import { systems } from './relays.ts';

const planWith = (keys: string): Plan =>
  planFromPlain(plainOf(`{ system: relays, duration: 9s, nodes: 3, ${keys} }`), systems);
const failureIn = (plan: Plan) => runPlan(plan, {}).failures[0];
const always = () => true;

const CRASH = 'faults: { at: 1s, crash: 0 }, expect: { careful or quick: always }';

function labFor(plan: Plan): Lab {
  const lab = new Lab(plan, questionOf(failureIn(plan)), always);
  finished(lab.record());
  finished(lab.recordRest());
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
    const question = { kind: 'answer', record: { startUs }, event, us: 8 * SECOND } as Question;
    expect(new Lab(planWith(CRASH), question, always).fromUs).toBe(fromUs);
  });

  test('gives up a re-run that goes on and on', () => {
    const plan = planWith(`config: { beat: 1s }, ${CRASH}`);
    const lab = labFor(plan);
    const outcomeWith = (beat: number) =>
      finished(lab.rerun({}, 0, { ...lab.plan, config: { ...(plan.config as object), careful: true, beat } }));
    expect([outcomeWith(600), outcomeWith(500)]).toEqual(['holds', 'other']);
  });

  test('learns nothing from a re-run that cannot be made, or that breaks in another way', () => {
    const lab = labFor(planWith(`config: { beat: 500ms }, ${CRASH}`));
    const throwing = withHandler(lab.plan, () => {
      throw new Error('no way');
    });
    expect(finished(lab.rerun({}, 0, { ...lab.plan, actions: null } as never))).toBe('other');
    expect(finished(lab.rerun({}, 0, throwing))).toBe('other');
    expect(finished(lab.rerun({}, Infinity, throwing))).toBe('other');
  });

  test('tries no traits if the plan does not say what it was made of', () => {
    const { made: _, ...plan } = planWith(CRASH);
    expect(finished(cureOf(labFor(plan)))).toEqual([]);
  });

  test('does not hide an error of `configure`', () => {
    const plan = planWith(CRASH);
    const configure = () => {
      throw new TypeError('a bug');
    };
    const work = explain({ ...plan, system: { ...plan.system, configure } }, questionOf(failureIn(plan)), always);
    expect(() => finished(work)).toThrow('a bug');
  });
});

test('an explanation is final only at its end, and is given only if it has more sentences', () => {
  const plan = planWith(CRASH);
  const given = [...explain(plan, questionOf(failureIn(plan)), always)].filter((each) => each !== undefined);
  expect(given.map(({ sentences, isFinal }) => [sentences.length, isFinal])).toEqual([
    [2, false],
    [3, false],
  ]);
});

test('without time for the run itself, there is only the question', () => {
  const plan = planWith('config: { beat: 10ms }, faults: { at: 5s, crash: 0 }, expect: { few are down: always }');
  const failure = failureIn(plan);
  const sentences = [{ text: 'There was no time to try everything.', processes: [] }];
  expect(finished(explain(plan, questionOf(failure), () => false))).toEqual({
    ...{ question: 'Why?', sentences, steps: [], isFinal: true },
  });
  expect(storyWithin(plan, failure, () => false)).toEqual({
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
  const defect = defectOf(new Error('it broke\nbadly'), run);
  expect(whyFails(plan, defect, always)).toEqual([]);
  expect(storyText(storyOf(plan, defect, always))).toEqual([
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
  expect(finished(explain(plan, questionOf(failure), always)).sentences[0].processes).toEqual([0]);
  expect(whyFails(plan, failure, always)).toMatchInlineSnapshot(`
    [
      "relay-0 threw on datagram: one",
      "Without "a client asks relay-2: call" at 1s, it would not have happened.",
    ]
  `);
});

test('a story counts equal lines, and its times end in one column', () => {
  const line = (us: number, times: number) => ({ us, event: 0, text: 'a beat', times });
  const lines = [line(1, 1), line(1_234_000, 2)];
  expect(storyText({ fromUs: 0, lines, ending: 'the end\nand more', endUs: 2 * SECOND })).toEqual([
    '   1us  a beat',
    '1.234s  a beat (2 times)',
    '    2s  the end',
  ]);
  expect(storyText({ fromUs: 1, lines: [], ending: 'the end', endUs: 61 * SECOND })).toEqual([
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
  expect(mattering(reason, steps, Infinity).map(({ step }) => step.event.number)).toEqual(
    arrivals.map(({ event }) => event.number),
  );
  expect(mattering(reason, steps, 2).map(({ step }) => step)).toEqual(arrivals.slice(-2));
  expect(chainTo(undefined, steps)).toEqual([]);
  // A chain ends with the steps, also with the very first one.
  expect(chainTo(arrivals[0], [arrivals[0]]).map(({ step }) => step)).toEqual([arrivals[0]]);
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
  const found = fewest([...'abcde'], function* (kept) {
    tried.push(kept.join(''));
    yield;
    return kept.includes('b');
  });
  expect([finished(found), tried]).toEqual([['b'], ['ab', 'a', 'b']]);
});

test('words', () => {
  expect([499, 500, 994_400, 1_049_999, 1_050_000].map(near)).toEqual(['0us', '1ms', '994ms', '1s', '1.1s']);
  expect(['a', 'a.', 'a!', 'a?', 'a. b'].map((text) => sentence(text).text)).toEqual(['a.', 'a.', 'a!', 'a?', 'a. b.']);
  const needs = 'It needs no fault, no lost message and no other question.';
  expect([null, 2, 3].map((count) => noCauseSentence(count).text)).toEqual([
    'The cause is not known: nothing that was tried explained it.',
    `${needs} It is a race: with other delays it does not always happen.`,
    `${needs} The protocol did it with all 4 sets of delays that were tried.`,
  ]);
});
