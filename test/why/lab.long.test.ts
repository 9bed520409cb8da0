/** What a lab records, how much it plays again, and how it judges a re-run. */
import { describe, expect, test, vi } from 'vitest';
import { OutOfTime } from '../../sim/hunt/time-limit.ts';
import { type Plan, SECOND, Simulation } from '../../sim/index.ts';
import { factText, nameOf } from '../../sim/steps/text.ts';
import { CauseSearch } from '../../sim/why/causes.ts';
import { CounterfactualRunner } from '../../sim/why/counterfactual-runner.ts';
import { runToCompletion, type WhyQuestion } from '../../sim/why/question.ts';
import { failureIn, labFor, planWith } from './timed-relays.ts';

const FEW_DOWN = 'expect: { few are down: always }';
const always = () => true;

/** By hand, because a tape would choose the same processes and questions again. */
const outcomeOf = (lab: CounterfactualRunner, plan: Plan) =>
  runToCompletion(lab.rerunWithInjections({ afterEvent: 0, actions: [] }, plan));

describe('a record', () => {
  const BUSY = `config: { beat: 10ms }, faults: { at: 4s, crash: 2 }, ${FEW_DOWN}`;

  test('pauses after each 250 events, and has a checkpoint after 250 and ten for each process', () => {
    const plan = planWith(BUSY);
    const asked: unknown[] = [];
    const lab: CounterfactualRunner = new CounterfactualRunner(
      plan,
      failureIn(plan),
      (events) => asked.push([lab.run.events, events]) > 0,
    );
    const snapshot = vi.spyOn(lab.run, 'snapshot');
    expect([...lab.record()]).toHaveLength(3);
    expect(asked).toEqual([254, 504, 754].map((events) => [events, 250]));
    expect(snapshot.mock.results.map(({ value }) => value.events)).toMatchInlineSnapshot(`
      [
        4,
        295,
        587,
      ]
    `);
  });

  test('of a long run begins late, and pauses before that too', () => {
    const plan = planWith(BUSY);
    const asked: number[] = [];
    const lab: CounterfactualRunner = new CounterfactualRunner(
      plan,
      { ...failureIn(plan), event: 399_999 },
      () => asked.push(lab.run.events) > 0,
    );
    runToCompletion(lab.record());
    expect([lab.fromUs, lab.draws.packets[0].us, lab.steps.at(-1)?.event.timeUs]).toEqual([3e6, 3_010_000, 4e6]);
    expect(asked).toEqual([254, 504]);
    expect(lab.actions.size).toBe(1);
  });

  test('ends with the event of the failure, even if others have the same time', () => {
    const plan = planWith(`faults: [ { at: 1s, crash: 1 }, { at: 1s, crash: 2 } ], ${FEW_DOWN}`);
    const lab = new CounterfactualRunner(plan, failureIn(plan), always);
    runToCompletion(lab.record());
    expect([lab.failedEvent, lab.steps.map(({ event }) => event.number)]).toEqual([5, [1, 2, 3, 4, 5]]);
  });

  test('watches only the property in question', () => {
    const plan = planWith('faults: { at: 1s, crash: 1 }, expect: [ few calls: always, few are down: always ]');
    expect(labFor(plan).run.watches.map(({ name }) => name)).toEqual(['few are down']);
  });

  test('tells what changed something from faults that did not', () => {
    const lab = labFor(
      planWith(`script: { at: 2s, ask: { node: 1 } }, ${FEW_DOWN},
      faults: [ { at: 1s, restart: 2 }, { at: 3s, degrade: { loss: 1%, for: 1s } }, { at: 5s, crash: 1 } ]`),
    );
    expect([...lab.actions].map(([{ us }, { fact }]) => [us / SECOND, fact.what])).toEqual([
      [2, 'input'],
      [3, 'fault'],
      [5, 'fault'],
    ]);
    expect(lab.idleFaults.map(({ us }) => us / SECOND)).toEqual([1]);
  });

  test('does not grow in a re-run, and keeps the name of a process that the re-run lacks', () => {
    const lab = labFor(planWith(`faults: [ { at: 1s, join: 1 }, { at: 2s, crash: 1 } ], ${FEW_DOWN}`));
    const { length } = lab.steps;
    const [join] = lab.actions.keys();
    expect(runToCompletion(lab.rerun({ without: new Set([join]) }, 5))).toBe('fails');
    const { world } = lab.context;
    expect([lab.run.world.alive(4), world.size, lab.steps.length]).toEqual([false, 5, length]);
    expect([nameOf(4, lab.context), world.named('relay-4')?.address, world.named('x')]).toEqual([
      'relay-4',
      4,
      undefined,
    ]);
  });
});

describe('a re-run', () => {
  test('begins at the last checkpoint before its event, or at the start', () => {
    const lab = labFor(planWith(`config: { beat: 10ms }, faults: { at: 2s, crash: 2 }, ${FEW_DOWN}`));
    const restore = vi.spyOn(lab.run, 'restore');
    const beginning = (event: number) => {
      restore.mockClear();
      expect(runToCompletion(lab.rerun({}, event))).toBe('fails');
      return restore.mock.calls[0]?.[0].events;
    };
    const second = beginning(lab.failedEvent) as number;
    expect([4, 5, second, second + 1].map(beginning)).toEqual([undefined, 4, 4, second]);
    restore.mockClear();
    runToCompletion(lab.rerunWithInjections({ afterEvent: second - 1, actions: [] }));
    runToCompletion(lab.rerunWithInjections({ afterEvent: second, actions: [] }));
    expect(restore.mock.calls.map(([{ events }]) => events)).toEqual([4, second]);
  });

  test('by hand makes its change right after its event', () => {
    const lab = labFor(planWith(`config: { beat: 300ms }, faults: { at: 1s, crash: 2 }, ${FEW_DOWN}`));
    const { step } = [...lab.actions.values()][0];
    const actions = [{ kind: 'skip', sequence: step.event.sequence } as const];
    const outcomeAfter = (afterEvent: number) => runToCompletion(lab.rerunWithInjections({ afterEvent, actions }));
    expect([step.event.number - 1, step.event.number].map(outcomeAfter)).toEqual(['holds', 'fails']);
  });

  test('is given up after four times the recorded steps and 10,000 events', () => {
    let asked = 0;
    const plan = planWith(`config: { beat: 10ms }, faults: { at: 1s, crash: 0 }, expect: { careful or quick: always }`);
    const lab = labFor(plan, failureIn(plan), () => ++asked > 0);
    asked = 0;
    const config = { ...(plan.config as object), careful: true, beat: 100 };
    expect(runToCompletion(lab.rerun({}, 0, { ...lab.plan, config }))).toBe('other');
    expect(lab.steps.length).toBeGreaterThan(250);
    expect(asked).toBe(1 + Math.floor((4 * lab.steps.length + 10_000) / 250));
  });

  test('that runs out of time in its middle has no outcome', () => {
    let left = Infinity;
    const plan = planWith(`config: { beat: 10ms }, faults: { at: 2s, crash: 2 }, ${FEW_DOWN}`);
    const lab = labFor(plan, failureIn(plan), () => left-- > 0);
    left = 1;
    expect(() => runToCompletion(lab.rerun({}, 0))).toThrow(OutOfTime);
  });

  const crashes = (...all: readonly (readonly [string, number])[]) =>
    `faults: [ ${all.map(([at, node]) => `{ at: ${at}, crash: ${node} }`)} ]`;

  test.each([
    ['the same process at another time', crashes(['5001ms', 1]), 'fails'],
    ['another process earlier', crashes(['4s', 2]), 'fails'],
    ['another process at the same time', crashes(['5s', 2]), 'fails'],
    ['another process just after it', crashes(['5000001us', 2]), 'later'],
    ['another process two seconds later', crashes(['7s', 2]), 'later'],
    ['another process after that', crashes(['7000001us', 2]), 'holds'],
  ])('with %s', (_, faults, outcome) => {
    const expected = 'expect: { all are up: always }';
    const lab = labFor(planWith(`${crashes(['5s', 1])}, ${expected}`));
    expect(outcomeOf(lab, planWith(`${faults}, ${expected}`))).toBe(outcome);
  });

  test.each([
    ['2999999us', 'holds'],
    ['3s', 'holds'],
    ['3000001us', 'fails'],
  ])('of a property that had held since 3s, with a violation at %s: %s', (at, outcome) => {
    const plan = planWith(`${FEW_DOWN},
      faults: [ { at: 2s, crash: { nodes: 1, restart: after 1s } }, { at: 5s, crash: 1 } ]`);
    const lab = labFor(plan, { ...failureIn(plan), event: 99, us: 5 * SECOND });
    expect(outcomeOf(lab, planWith(`${crashes([at, 1])}, ${FEW_DOWN}`))).toBe(outcome);
  });

  test('counts a violation at the start, if that is the one in question', () => {
    const lab = labFor(planWith(`${crashes(['0s', 1])}, ${FEW_DOWN}`));
    expect(runToCompletion(lab.rerun({}, 0))).toBe('fails');
  });

  test('counts an early violation of a property that always held', () => {
    const lab = labFor(planWith(`${crashes(['5s', 1])}, ${FEW_DOWN}`));
    const outcomeWith = (at: string) => outcomeOf(lab, planWith(`${crashes([at, 1])}, ${FEW_DOWN}`));
    expect(outcomeWith('1us')).toBe('fails');
  });

  describe('of an answer', () => {
    function labOf(keys: string): CounterfactualRunner {
      const plan = planWith(keys);
      const run = new Simulation(plan);
      run.runUntil(3 * SECOND);
      const question: WhyQuestion = { kind: 'answer', record: run.history[0], event: run.events, us: run.nowUs };
      return labFor(plan, question);
    }
    const ask = (at = '1s', node = 1, kind = 'ask') => `script: { at: ${at}, ${kind}: { node: ${node} } }`;
    const DOWN = crashes(['500ms', 3]);

    test.each([
      ['the same verdict', `${ask()}, ${DOWN}`, 'fails'],
      ['a good verdict', ask(), 'holds'],
      ['another bad verdict', `${ask()}, ${crashes(['500ms', 0])}`, 'other'],
      ['the question at another time', ask('1001ms'), 'other'],
      ['the question to another process', ask('1s', 2), 'other'],
      ['a question that waits', `${ask()}, config: { patience: 9s }, faults: { at: 0s, isolate: 0 }`, 'other'],
    ])('that was wrong, with %s', (_, keys, outcome) => {
      expect(outcomeOf(labOf(`${ask()}, ${DOWN}`), planWith(keys))).toBe(outcome);
    });

    test.each([
      ['the same question', ask('1s', 1, 'call'), 'fails'],
      ['another question', ask(), 'other'],
      ['no question', 'seed: 1', 'other'],
    ])('that never came, with %s', (_, keys, outcome) => {
      expect(outcomeOf(labOf(ask('1s', 1, 'call')), planWith(keys))).toBe(outcome);
    });
  });
});

test.each([
  ['by a time', 'stable by 3s', 3 * SECOND],
  ['by the moment of the question', 'stable by 1s', null],
  ['by its last false moment', 'stable by 4999999us', 4_999_999],
  ['by the moment at which it is true again', 'stable by 5s', null],
  ['in the end', 'violated for good', 4_999_999],
  ['always', 'always', null],
])('a property that must be true %s has its deadline', (_, requirement, deadlineUs) => {
  const plan = planWith(
    `faults: { at: 1s, crash: { nodes: 1, restart: after 4s } }, expect: { few are down: ${requirement} }`,
  );
  const question = { kind: 'property', name: 'few are down', state: 'violated', event: 5, us: SECOND } as const;
  expect(labFor(plan, question).deadlineUs).toBe(deadlineUs);
});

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
