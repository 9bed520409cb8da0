/** The words for one step, one cause and one cure. */
import { describe, expect, test } from 'vitest';
import { runPlan } from '../../sim/hunt/run.ts';
import { type Plan, SECOND, Simulation } from '../../sim/index.ts';
import { buildCausalTrace } from '../../sim/why/causal-trace.ts';
import { CauseSearch } from '../../sim/why/causes.ts';
import { causalChain, relevantMessages } from '../../sim/why/messages.ts';
import { causeSentence, openingSentences, stepText } from '../../sim/why/sentences.ts';
import { inLine } from '../support/lines-of.ts';
import { labFor, planWith } from './timed-relays.ts';

const FEW_DOWN = 'expect: { few are down: always }';

test('a cause is about the processes that it struck, unless they are more than eight', () => {
  const sentenceFor = (count: number) => {
    const lab = labFor(planWith(`nodes: 9, faults: { at: 1s, crash: any ${count} }, ${FEW_DOWN}`));
    const { text, processes } = causeSentence(new CauseSearch(lab, []).candidates, lab);
    return [text.match(/relay-\d/g)?.length ?? 0, processes.length];
  };
  expect([1, 8, 9].map(sentenceFor)).toEqual([
    [1, 1],
    [8, 8],
    [0, 0],
  ]);
});

test('each kind of cause has its sentence, its processes and its labels', async () => {
  const lab = labFor(
    planWith(`network: { loss: 99% }, config: { patience: 100ms }, ${FEW_DOWN},
    faults: [ { at: 500ms, join: 1 }, { at: 700ms, isolate: 3 }, { at: 3s, crash: relay-3 } ],
    script: [ { at: 1s, call: { node: 1 } }, { at: 2s, ask: { node: 2 } } ]`),
  );
  const { candidates: things } = new CauseSearch(lab, []);
  const faults = things.filter(({ kind }) => kind === 'fault');
  const causes = [...things.map((thing) => [thing]), faults.slice(0, 2), faults];
  const lines = causes.map((cause) => `${inLine(causeSentence(cause, lab))}\n`);
  await expect(lines.join('')).toMatchFileSnapshot('reruns/sentences.txt');
});

describe('a chain', () => {
  function chainIn(keys: string, us: number): readonly string[] {
    const { steps, context } = labFor(planWith(`${keys}, ${FEW_DOWN}`));
    const last = steps.findLast(({ event }) => event.timeUs <= us);
    return causalChain(last, steps).map((link) => stepText(link, context));
  }
  const END = 'faults: { at: 9s, crash: 3 }';

  test('begins with a timer, and not with what set it', () => {
    expect(chainIn(`config: { beat: 1s }, ${END}`, 2_050_000)).toEqual([
      'timer of relay-1: beat',
      'relay-1 tells relay-0: beat',
    ]);
  });

  test('begins with a question, and leaves out the work of the network', () => {
    expect(chainIn(`script: { at: 1s, ask: { node: 1 } }, ${END}`, 1_200_000)).toEqual([
      'a client asks relay-1: ask',
      'relay-1 asks relay-0: question',
      'relay-0 answers relay-1: answer',
    ]);
  });

  test('begins with a restart, and not with the crash before it', () => {
    expect(chainIn('faults: { at: 1s, crash: { nodes: 1, restart: after 1s } }', 2 * SECOND)).toMatchInlineSnapshot(`
      [
        "relay-1 starts again",
      ]
    `);
  });
});

test('a message that matters is asked about with its sender and receiver, also if it was lost', () => {
  const { steps } = labFor(
    planWith(`script: [ { at: 1s, call: { node: 1 } }, { at: 1s, call: { node: 2 } }, { at: 2s, call: { node: 1 } } ],
    faults: [ { at: 1500ms, isolate: 1 }, { at: 3s, crash: 3 } ], ${FEW_DOWN}`),
  );
  const found = (sender: number, receiver: number) => {
    const matters = (_: unknown, from: number, to: number) => from === sender && to === receiver;
    return relevantMessages({ sentences: [], processes: [], matters }, steps, 9).map(({ fact }) => fact.what);
  };
  expect([found(1, 0), found(2, 0), found(0, 1)]).toEqual([['input', 'drop'], ['input'], []]);
  expect(relevantMessages({ sentences: [], processes: [] }, steps, 9)).toEqual([]);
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
    expect(openingAt(talking, 1_200_000, 'no answers')).toEqual(['It asked relay-0. [3, 0]', 'answered. [1]']);
    expect(openingAt(talking, 1_200_001, 'no answers')).toEqual([
      'answered. [1]',
      'What must hold: The second one gets few answers. [1]',
    ]);
  });

  test('of a property that is not watched is its description, and an unknown one has none', () => {
    const plan = planWith('seed: 1');
    expect(openingAt(plan, 0, 'all are up')).toEqual(['No process is down. []']);
    expect(openingAt(plan, 0, 'unknown')).toEqual([]);
  });
});

test('the lines of a story have the time and the event of their first step', () => {
  const plan = planWith(
    'config: { beat: 1s, limit: 3 }, script: { at: 1500ms, call: { node: 2 } }, expect: { few calls: always }',
  );
  expect(buildCausalTrace(plan, runPlan(plan, {}).failures[0], () => true)).toEqual({
    fromUs: 1_500_000,
    lines: [
      { us: 1_500_000, event: 7, text: 'a client asks relay-2: call', times: 1 },
      { us: 1_550_000, event: 8, text: expect.stringContaining('relay-2 tells relay-0: call'), times: 1 },
      { us: 2_050_000, event: 10, text: 'relay-1 tells relay-0: beat', times: 1 },
    ],
    ending: 'few calls: too many calls',
    endUs: 2_050_000,
  });
});
