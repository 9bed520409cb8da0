import { describe, expect, test } from 'vitest';
import { type Plan, Simulation } from '../../../../sim/index.ts';
import { factText } from '../../../../sim/steps/text.ts';
import { CauseSearch, minimizeSubset, undoInjection } from '../../../../sim/tools/why/causes.ts';
import type { CounterfactualRunner } from '../../../../sim/tools/why/counterfactual-runner.ts';
import { runToCompletion, type WhyQuestion } from '../../../../sim/tools/why/question.ts';
import { loadText } from '../../../support/load-text.ts';
import { failureIn, planWith, runnerFor } from './relays.ts';

const FEW_DOWN = 'expect: { few are down: always }';

test('a lost packet belongs to the step that sent it, and a lost connection has words of its own', () => {
  const runner = runnerFor(
    planWith(`network: { loss: 99% }, config: { patience: 100ms }, faults: { at: 3s, crash: 3 }, ${FEW_DOWN},
    script: [ { at: 1s, call: { node: 1 } }, { at: 2s, ask: { node: 2 } } ]`),
  );
  const losses = new CauseSearch(runner, []).candidates.filter(({ kind }) => kind === 'loss');
  const lines = losses.map(
    ({ step, fact, undo }) => `${step.event.timeUs}: ${factText(fact, runner.context)} ${JSON.stringify(undo)}`,
  );
  expect(lines).toMatchInlineSnapshot(`
    [
      "1000000: relay-1 → relay-0: call {"hops":0}, lost in transit {"kind":"deliver","loss":1}",
      "2000000: relay-2 → relay-0: a TCP control packet, lost in transit {"kind":"deliver","loss":2}",
    ]
  `);
});

const call = (at: string, node = 1, hops = 1) => `{ at: ${at}, call: { node: ${node}, hops: ${hops} } }`;
const crash = (at: string, node: number) => `{ at: ${at}, crash: ${node} }`;
const skew = (at: string) => `{ at: ${at}, skew: { nodes: 3, by: 1s } }`;

function causesIn(runner: CounterfactualRunner, concerned: readonly number[] = []): readonly (readonly number[])[] {
  const search = new CauseSearch(runner, concerned);
  runToCompletion(search.search());
  return [...search.causes.keys()].map((cause) => cause.map(({ recorded: mark }) => mark.us / 1000));
}

function answerIn(plan: Plan): WhyQuestion {
  const run = new Simulation(plan);
  while ((run.history.find(({ operation }) => operation.kind === 'ask')?.endUs ?? null) === null && run.step());
  const [record] = run.history.filter(({ operation }) => operation.kind === 'ask');
  return { kind: 'answer', record, event: run.events, us: run.nowUs };
}
const FEW_CALLS = 'expect: { few calls: always }';

const CALLS = `script: [ ${['999ms', '1s', '6999ms', '7s', '8999ms', '9s'].map((at) => call(at))} ]`;

// Causes are named by their time in milliseconds.
test.each<[title: string, keys: string, causes: number[][], concerned?: number[]]>([
  ['one fault', `faults: ${crash('2s', 1)}, ${FEW_DOWN}`, [[2_000]]],
  [
    'recent causes, but no older ones once it has two',
    `${CALLS}, config: { limit: 7, beat: 9950ms }, expect: { explained: always from 10s }`,
    [[9_000], [7_000], [8_999]],
  ],
  [
    'an old fault behind many recent requests',
    `${CALLS}, config: { beat: 9950ms }, faults: ${crash('100ms', 3)}, expect: { few are down: always from 10s }`,
    [[100]],
  ],
  [
    'one fault among harmless ones',
    `faults: [ ${['1s', '2s', '3s'].map(skew)}, ${crash('9s', 1)} ], script: ${call('4s')}, ${FEW_DOWN}`,
    [[9_000]],
  ],
  [
    'no cause among requests that can replace each other',
    `script: [ ${call('1s', 2, 3)}, ${call('1010ms', 1)}, ${call('1020ms', 3, 3)} ], ${FEW_CALLS}`,
    [],
    [0, 1],
  ],
  [
    'requests of other processes, if those of the concerned ones are not enough',
    `script: [ ${call('1s', 2)}, ${call('1010ms', 1, 3)} ], config: { limit: 2 }, ${FEW_CALLS}`,
    [[1_000], [1_010]],
    [1],
  ],
  [
    'no cause in a fault that hides another failure',
    `faults: [ ${crash('2s', 1)}, ${crash('2500ms', 2)} ], expect: { each in its way: always }`,
    [],
  ],
  [
    'two faults that stand in for each other, without a later one',
    `faults: [ ${crash('2s', 1)}, ${skew('2100ms')}, ${crash('3s', 2)}, ${crash('9s', 3)} ],
    expect: { second or third: stable by 3s }`,
    [[2_000, 3_000]],
  ],
  [
    'no fault after the failure',
    `faults: [ ${crash('2s', 1)}, ${skew('2001ms')} ], script: ${call('2s')}, ${FEW_DOWN}`,
    [[2_000]],
  ],
])('a search finds %s', (_, keys, causes, concerned) => {
  expect(causesIn(runnerFor(planWith(keys)), concerned)).toEqual(causes);
});

test.each(['isolate: { nodes: 1, for: 20s }', 'isolate: 1', 'pause: { nodes: 1, for: 20s }'])(
  'an old fault that is still in effect is found among many, behind a nearer cause: %s',
  (fault) => {
    // The old fault keeps the beat from arriving, and the crash the call.
    const faults = [`{ at: 1s, ${fault} }`, ...['2s', '3s', '4s'].map(skew), crash('8500ms', 2)];
    const plan = planWith(`faults: [ ${faults} ], script: ${call('8700ms', 2)}, config: { beat: 8600ms },
      expect: { enough calls: stable by 9s }`);
    expect(causesIn(runnerFor(plan))).toEqual([[8_500], [1_000]]);
  },
);

test('an old operation is found among many, although it never reached a concerned process', () => {
  const asks = Array.from({ length: 30 }, (_, index) => `{ at: ${200 + 100 * index}ms, ask: { node: 3 } }`);
  const script = `script: [ ${call('100ms', 2)}, ${asks}, ${call('9s', 1)}, ${call('9100ms', 1)} ]`;
  const search = new CauseSearch(runnerFor(planWith(`${script}, config: { limit: 3 }, ${FEW_CALLS}`)), [1]);
  const timesAfter = (work: typeof search.search) => {
    runToCompletion(work.call(search));
    return [...search.causes.keys()].map(([{ recorded }]) => recorded.us / 1000);
  };
  expect(timesAfter(search.search)).toEqual([9_000, 9_100]);
  expect(timesAfter(search.searchOlder)).toEqual([9_000, 9_100, 100]);
});

test('the cause of an answer may be earlier than its request', () => {
  const plan = planWith(`config: { patience: 2s }, faults: { at: 5500ms, isolate: 1 },
    script: [ ${call('3999ms', 2)}, ${call('4s', 2)}, { at: 6s, ask: { node: 1 } } ]`);
  const runner = runnerFor(plan, answerIn(plan));
  expect(causesIn(runner)).toEqual([[5_500]]);
});

describe('luck', () => {
  test('is no cause: without the fault, it fails with other delays', () => {
    const runner = runnerFor(
      planWith(`faults: ${crash('900ms', 3)}, script: ${call('1s')}, expect: { on time and all up: always }`),
    );
    expect(causesIn(runner)).toEqual([[1_000]]);
  });
});

describe('a failure by itself', () => {
  const byItself = (runner: CounterfactualRunner) => runToCompletion(new CauseSearch(runner, []).failsByItself());

  test('happens without any fault, and with three sets of other delays', () => {
    const runner = runnerFor(
      planWith(`config: { beat: 1s }, faults: [ { at: 100ms, restart: 2 }, ${skew('200ms')} ], ${FEW_CALLS}`),
    );
    expect(byItself(runner)).toBe(3);
  });

  test('may need exactly its own delays', () => {
    expect(byItself(runnerFor(planWith('config: { beat: 1s }, expect: { never on time: always }')))).toBe(0);
  });

  test('is not one that needs a fault', () => {
    const runner = runnerFor(planWith(`faults: ${crash('1s', 0)}, ${FEW_DOWN}`));
    expect(byItself(runner)).toBeNull();
  });

  test('is not tried if the start of the run was not recorded', () => {
    const plan = planWith(`faults: ${crash('1s', 0)}, expect: { careful or quick: always }`);
    const runner = runnerFor(plan, { ...failureIn(plan), event: 100_000, us: 150_000 });
    expect(runner.fromUs).toBeGreaterThan(0);
    expect(byItself(runner)).toBeNull();
  });
});

test('the harmless length of a fault is found to two digits, and a request has none', () => {
  const runner = runnerFor(
    planWith(`faults: { at: 1s, isolate: { nodes: 1, for: 7777ms } }, script: ${call('3333ms')},
    expect: { enough calls: eventually by 10s }`),
  );
  const search = new CauseSearch(runner, []);
  const [fault, question] = search.candidates;
  expect(runToCompletion(search.harmlessUs(fault))).toBe(2_300_000);
  expect(runToCompletion(search.harmlessUs(question))).toBe(0);
});

test('a cause can be left out by hand only if each of its parts can', () => {
  const runner = runnerFor(
    planWith(
      `faults: [ { after-event: 4, skew: { nodes: 3, by: 1s } }, ${skew('1s')}, ${crash('2s', 1)} ], ${FEW_DOWN}`,
    ),
  );
  const [byHand, first, second] = new CauseSearch(runner, []).candidates;
  expect([undoInjection([byHand]), undoInjection([byHand, first])]).toEqual([undefined, undefined]);
  expect(undoInjection([first, second])).toEqual({
    afterEvent: first.step.event.number - 1,
    actions: [first, second].map(({ step }) => ({ kind: 'skip', sequence: step.event.sequence })),
  });
});

test('three items among a thousand cost few tries', () => {
  let tries = 0;
  const all = Array.from({ length: 1000 }, (_, index) => index);
  const found = minimizeSubset(all, function* (kept) {
    tries++;
    yield;
    return [0, 500, 999].every((each) => kept.includes(each));
  });
  expect(runToCompletion(found)).toEqual([0, 500, 999]);
  expect(tries).toBeLessThan(70);
});

test('a re-run may lack some of the processes that the original has isolated', () => {
  const { plan } = loadText(`{ system: news, variant: hardened, nodes: 2, duration: 40s, config: { areas: [sport] },
    faults: [{ at: 2s, scale: { commission1: 5 } }, { at: 10s, isolate: node }],
    script: [{ at: 12s, publish: { node: user1, area: sport, text: x } }] }`);
  const run = new Simulation(plan);
  while (run.world.ended().length === 0 && run.step());
  const runner = runnerFor(plan, { kind: 'answer', record: run.world.ended()[0], event: run.events, us: run.nowUs });
  const search = new CauseSearch(runner, []);
  const scaling = search.candidates.find(({ recorded }) => recorded.us === 2e6);
  expect(runToCompletion(search.without([scaling]))).toBe('fails');
});
