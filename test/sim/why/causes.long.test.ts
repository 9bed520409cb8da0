import { describe, expect, test } from 'vitest';
import { type Plan, Simulation } from '../../../sim/index.ts';
import { factText } from '../../../sim/steps/text.ts';
import { CauseSearch, undoInjection } from '../../../sim/why/causes.ts';
import { findFix } from '../../../sim/why/fixes.ts';
import { runToCompletion, type WhyQuestion } from '../../../sim/why/question.ts';
import { inLine } from '../../support/lines-of.ts';
import { failureIn, labFor, type NotingLab, planWith } from './timed-relays.ts';

const FEW_DOWN = 'expect: { few are down: always }';

test('a lost packet belongs to the step that sent it, and a lost connection has words of its own', () => {
  const lab = labFor(
    planWith(`network: { loss: 99% }, config: { patience: 100ms }, faults: { at: 3s, crash: 3 }, ${FEW_DOWN},
    script: [ { at: 1s, call: { node: 1 } }, { at: 2s, ask: { node: 2 } } ]`),
  );
  const losses = new CauseSearch(lab, []).candidates.filter(({ kind }) => kind === 'loss');
  const lines = losses.map(
    ({ step, fact, undo }) => `${step.event.timeUs}: ${factText(fact, lab.context)} ${JSON.stringify(undo)}`,
  );
  expect(lines).toMatchInlineSnapshot(`
    [
      "1000000: relay-1 tells relay-0: call {"hops":0}, lost on the way {"kind":"deliver","loss":1}",
      "2000000: relay-2 tells relay-0: a packet of a connection, lost on the way {"kind":"deliver","loss":2}",
    ]
  `);
});

const call = (at: string, node = 1, hops = 1) => `{ at: ${at}, call: { node: ${node}, hops: ${hops} } }`;
const crash = (at: string, node: number) => `{ at: ${at}, crash: ${node} }`;
const skew = (at: string) => `{ at: ${at}, skew: { nodes: 3, by: 1s } }`;

function causesIn(lab: NotingLab, concerned: readonly number[] = []): readonly (readonly number[])[] {
  const search = new CauseSearch(lab, concerned);
  runToCompletion(search.search(function* () {}));
  return search.causes.map((cause) => cause.map(({ recorded: mark }) => mark.us / 1000));
}

function answerIn(plan: Plan): WhyQuestion {
  const run = new Simulation(plan);
  while ((run.history.find(({ operation }) => operation.kind === 'ask')?.endUs ?? null) === null && run.step());
  const [record] = run.history.filter(({ operation }) => operation.kind === 'ask');
  return { kind: 'answer', record, event: run.events, us: run.nowUs };
}
const FEW_CALLS = 'expect: { few calls: always }';

const SEARCHES: readonly (readonly [title: string, keys: string, concerned?: readonly number[]])[] = [
  ['one fault', `faults: ${crash('2s', 1)}, ${FEW_DOWN}`],
  [
    'the search ends with the ring that has the second cause',
    `script: [ ${['999ms', '1s', '6999ms', '7s', '8999ms', '9s'].map((at) => call(at))} ], config: { limit: 7, beat: 9950ms },
    expect: { explained: always from 10s }`,
  ],
  [
    'each ring is three times as long as the last',
    `script: [ ${['999ms', '1s', '6999ms', '7s', '8999ms', '9s'].map((at) => call(at))} ], config: { beat: 9950ms },
    faults: ${crash('100ms', 3)}, expect: { few are down: always from 10s }`,
  ],
  [
    'three older faults are tried after a cause',
    `faults: [ ${['1s', '2s', '3s'].map(skew)}, ${crash('9s', 1)} ], script: ${call('4s')}, ${FEW_DOWN}`,
  ],
  ['four are not', `faults: [ ${['1s', '2s', '3s', '4s'].map(skew)}, ${crash('9s', 1)} ], ${FEW_DOWN}`],
  [
    'questions of the processes that it concerns come first',
    `script: [ ${call('1s', 2, 3)}, ${call('1010ms', 1)}, ${call('1020ms', 3, 3)} ], ${FEW_CALLS}`,
    [0, 1],
  ],
  [
    'if they are not enough, all are tried',
    `script: [ ${call('1s', 2)}, ${call('1010ms', 1, 3)} ], config: { limit: 2 }, ${FEW_CALLS}`,
    [1],
  ],
  [
    'a fault that hides another failure explains nothing',
    `faults: [ ${crash('2s', 1)}, ${crash('2500ms', 2)} ], expect: { each in its way: always }`,
  ],
  [
    'two faults stand in for each other, and a later one is not among them',
    `faults: [ ${crash('2s', 1)}, ${skew('2100ms')}, ${crash('3s', 2)}, ${crash('9s', 3)} ],
    expect: { second or third: stable by 3s }`,
  ],
  [
    'a fault after the failure is always left out',
    `faults: [ ${crash('2s', 1)}, ${skew('2001ms')} ], script: ${call('2s')}, ${FEW_DOWN}`,
  ],
];

test('the re-runs of a search for causes', async () => {
  const parts = SEARCHES.map(([title, keys, concerned]) => {
    const lab = labFor(planWith(keys));
    const causes = causesIn(lab, concerned);
    return [`# ${title}`, ...lab.notes, `causes: ${inLine(causes)}`, ''].join('\n');
  });
  await expect(parts.join('\n')).toMatchFileSnapshot('testdata/causes.txt');
});

test('the first ring of an answer is twice as long as the answer took', () => {
  const plan = planWith(`config: { patience: 2s }, faults: { at: 5500ms, isolate: 1 },
    script: [ ${call('3999ms', 2)}, ${call('4s', 2)}, { at: 6s, ask: { node: 1 } } ]`);
  const lab = labFor(plan, answerIn(plan));
  expect(causesIn(lab)).toEqual([[5_500]]);
  expect(lab.notes[0]).toContain('{ without: [4000, 5500] }');
});

describe('luck', () => {
  test('is no cause: without the fault, it fails with other delays', () => {
    const lab = labFor(
      planWith(`faults: ${crash('900ms', 3)}, script: ${call('1s')}, expect: { on time and all up: always }`),
    );
    expect(causesIn(lab)).toEqual([[1_000]]);
    expect(lab.notes.filter((note) => note.includes('without: [900]'))).toMatchInlineSnapshot(`
      [
        "from event 5 { without: [900] }: holds",
        "from event 5 { without: [900] }: holds",
        "from event 5 { without: [900], delays: { fromUs: 900000, seed: 1 } }: fails",
      ]
    `);
  });
});

describe('a failure by itself', () => {
  const byItself = (lab: NotingLab) => runToCompletion(new CauseSearch(lab, []).failsByItself());

  test('is tried without all things and idle faults, with three sets of other delays', () => {
    const lab = labFor(
      planWith(`config: { beat: 1s }, faults: [ { at: 100ms, restart: 2 }, ${skew('200ms')} ], ${FEW_CALLS}`),
    );
    expect(byItself(lab)).toBe(3);
    expect(lab.notes).toMatchInlineSnapshot(`
      [
        "from event 0 { without: [200, 100], isLossless: true }: fails",
        "from event 0 { without: [200, 100], isLossless: true, delays: { fromUs: 0, seed: 1 } }: fails",
        "from event 0 { without: [200, 100], isLossless: true, delays: { fromUs: 0, seed: 2 } }: fails",
        "from event 0 { without: [200, 100], isLossless: true, delays: { fromUs: 0, seed: 3 } }: fails",
      ]
    `);
  });

  test('may need exactly its own delays', () => {
    expect(byItself(labFor(planWith('config: { beat: 1s }, expect: { never on time: always }')))).toBe(0);
  });

  test('is not one that needs a fault', () => {
    const lab = labFor(planWith(`faults: ${crash('1s', 0)}, ${FEW_DOWN}`));
    expect([byItself(lab), lab.notes.length]).toEqual([null, 1]);
  });

  test('and a cure are not tried if the start of the run was not recorded', () => {
    const plan = planWith(`faults: ${crash('1s', 0)}, expect: { careful or quick: always }`);
    const lab = labFor(plan, { ...failureIn(plan), event: 100_000, us: 150_000 });
    expect([lab.fromUs, byItself(lab), runToCompletion(findFix(lab)), lab.notes]).toEqual([1, null, [], []]);
  });
});

test('the harmless length of a fault is halved six times, to two digits', () => {
  const lab = labFor(
    planWith(`faults: { at: 1s, isolate: { nodes: 1, for: 7777ms } }, script: ${call('3333ms')},
    expect: { enough calls: eventually by 10s }`),
  );
  const search = new CauseSearch(lab, []);
  const [fault, question] = search.candidates;
  expect([runToCompletion(search.harmlessUs(question)), lab.notes.length]).toEqual([0, 0]);
  expect([runToCompletion(search.harmlessUs(fault)), ...lab.notes]).toMatchInlineSnapshot(`
    [
      2300000,
      "from event 5 { forUs: 3900000 }: fails",
      "from event 5 { forUs: 2000000 }: holds",
      "from event 5 { forUs: 3000000 }: fails",
      "from event 5 { forUs: 2500000 }: fails",
      "from event 5 { forUs: 2300000 }: holds",
      "from event 5 { forUs: 2400000 }: fails",
    ]
  `);
});

test('a cause can be left out by hand only if each of its things can', () => {
  const lab = labFor(
    planWith(
      `faults: [ { after-event: 4, skew: { nodes: 3, by: 1s } }, ${skew('1s')}, ${crash('2s', 1)} ], ${FEW_DOWN}`,
    ),
  );
  const [byHand, first, second] = new CauseSearch(lab, []).candidates;
  expect([undoInjection([byHand]), undoInjection([byHand, first])]).toEqual([undefined, undefined]);
  expect(undoInjection([first, second])).toEqual({
    afterEvent: first.step.event.number - 1,
    actions: [first, second].map(({ step }) => ({ kind: 'skip', sequence: step.event.sequence })),
  });
});
