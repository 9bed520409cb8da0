/** The words for one step, one cause and one fix. */
import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { formatDuration, type Plan, Simulation } from '../../../../sim/index.ts';
import { CauseSearch } from '../../../../sim/tools/why/causes.ts';
import { causeSentence, noCauseSentence } from '../../../../sim/tools/why/conditions.ts';
import { openingSentences, sentence } from '../../../../sim/tools/why/sentences.ts';
import { inLine } from '../../../support/lines-of.ts';
import { planFrom } from '../../../support/protocols/scenarios.ts';
import { ask, clerksPlan, script } from '../../../support/systems/clerks.ts';
import { planWith, runnerFor } from './relays.ts';

const FEW_DOWN = 'expect: { few are down: always }';

test('a cause is about the processes that it struck, unless they are more than eight', () => {
  const sentenceFor = (count: number) => {
    const runner = runnerFor(planWith(`nodes: 9, faults: { at: 1s, crash: any ${count} }, ${FEW_DOWN}`));
    const { text, processes } = causeSentence(new CauseSearch(runner, []).candidates, 0, runner, formatDuration);
    return [text.match(/relay-\d/g)?.length ?? 0, processes.length];
  };
  expect([1, 8, 9].map(sentenceFor)).toEqual([
    [1, 1],
    [8, 8],
    [0, 0],
  ]);
});

test('each kind of cause has its sentence, its processes and its labels', async () => {
  const runner = runnerFor(
    planWith(`network: { loss: 99% }, config: { patience: 100ms }, ${FEW_DOWN},
    faults: [ { at: 500ms, join: 1 }, { at: 700ms, isolate: 3 }, { at: 3s, crash: relay-3 } ],
    script: [ { at: 1s, call: { node: 1 } }, { at: 2s, ask: { node: 2 } } ]`),
  );
  const { candidates: things } = new CauseSearch(runner, []);
  const faults = things.filter(({ kind }) => kind === 'fault');
  const causes = [...things.map((thing) => [thing]), faults.slice(0, 2), faults];
  const lines = causes.map((cause) => `${inLine(causeSentence(cause, 0, runner, formatDuration))}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('testdata/sentences.txt');
});

describe('the opening', () => {
  function openingAt(plan: Plan, us: number, name: string): readonly string[] {
    const run = new Simulation(plan);
    run.runUntil(us);
    const { sentences } = openingSentences({ kind: 'property', name, state: 'violated', event: run.events, us }, run);
    return sentences.map(({ text, processes }) => `${text} ${inLine(processes)}`);
  }

  test('has the reason of an answer only if it came at that moment', () => {
    const plan = planWith('script: { at: 1s, ask: { node: 1 } }, expect: { no answers: always }');
    const explain = () => ({ sentences: ['It asked relay-0'], processes: [3] });
    const talking = { ...plan, system: { ...plan.system, explain } };
    expect(openingAt(talking, 1_200_000, 'no answers')).toEqual([
      'It asked relay-0. [3, 0]',
      'Violation: answered. [1]',
    ]);
    expect(openingAt(talking, 1_200_001, 'no answers')).toEqual([
      'Violation: answered. [1]',
      'Property: The second one gets few answers. [1]',
    ]);
  });

  test('of a property that is not watched is its description, and an unknown one has none', () => {
    const plan = planWith('seed: 1');
    expect(openingAt(plan, 0, 'all are up')).toEqual(['Property: No process is down. []']);
    expect(openingAt(plan, 0, 'unknown')).toEqual([]);
  });
});

test('a sentence ends with one full stop', () => {
  expect(['a', 'a.', 'a!', 'a?', 'a. b'].map((text) => sentence(text).text)).toEqual(['a.', 'a.', 'a!', 'a?', 'a. b.']);
});

test.each([
  [null, 'No single fault'],
  [2, 'with 3 of the 4 sets'],
  [3, 'with all 4 sets'],
])('a failure that recurs by itself with %s sets of other delays says "%s"', (count, text) => {
  expect(noCauseSentence(count).text).toContain(text);
});

test.each([
  [['correct'], ['operation 0']],
  [['wrong', 'correct'], ['operation 0']],
  [['wrong', 'stale'], []],
])('a violation has the reason of a result of its instant only if it is clear which: %j', (verdicts, sentences) => {
  const plan = clerksPlan(`expect: { closed: always }\n${script(...verdicts.map((each) => ask('1s', '1s', each)))}`);
  const explain = ({ id }) => ({ sentences: [`operation ${id}`], processes: [] });
  const run = new Simulation({ ...plan, system: { ...plan.system, explain } });
  run.runUntil(2_000_000);
  const question = { kind: 'property', name: 'closed', state: 'violated', us: run.nowUs, event: run.events } as const;
  expect(openingSentences(question, run).reason.sentences).toEqual(sentences);
});

test('a time limit that passes just before an unrelated result does not get the reason of that result', () => {
  // Only n2 reaches n1, and its one list becomes too old. Then n1 is asked for the files of n0.
  const run = new Simulation(
    planFrom(
      gossip,
      `variant: described, nodes: 3, duration: 20s, config: { updates: once, strategy: push, maxAge: 8s },
      faults: [{ at: 0s, isolate: n0 }], script: { at: 13000002us, filesOf: { node: n1, peer: n0 } },
      expect: { no stale names: always }`,
    ),
  );
  run.runUntil(13_000_002);
  const [{ firstViolation }] = run.monitors;
  const [record] = run.history;
  expect(firstViolation.timeUs).toBe(record.endUs);
  expect(openingSentences({ kind: 'answer', record }, run).reason.sentences).not.toEqual([]);
  const question = { kind: 'property', name: 'no stale names', state: 'violated', us: record.endUs } as const;
  expect(openingSentences(question, run).reason.sentences).toEqual([]);
});
