import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { causalChain, findNecessaryMessages, relevantMessages } from '../../../../sim/tools/why/messages.ts';
import { type ExplainedStep, runToCompletion } from '../../../../sim/tools/why/question.ts';
import { stepText } from '../../../../sim/tools/why/step-text.ts';
import { planWith, runnerFor } from './relays.ts';

const FEW_DOWN = 'expect: { few are down: always }';

describe('a chain', () => {
  function chainIn(keys: string, us: number): readonly string[] {
    const { steps, context } = runnerFor(planWith(`${keys}, ${FEW_DOWN}`));
    const last = steps.findLast(({ event }) => event.timeUs <= us);
    return causalChain(last, steps).map((link) => stepText(link, context));
  }
  const END = 'faults: { at: 9s, crash: 3 }';

  test('begins with a timer, and not with what set it', () => {
    expect(chainIn(`config: { beat: 1s }, ${END}`, 2_050_000)).toEqual([
      'timer of relay-1: beat',
      'relay-1 → relay-0: beat',
    ]);
  });

  test('begins with a question, and leaves out the work of the network', () => {
    expect(chainIn(`script: { at: 1s, ask: { node: 1 } }, ${END}`, 1_200_000)).toEqual([
      'client → relay-1: ask',
      'relay-1 → relay-0 (request): question',
      'relay-0 → relay-1 (response): answer',
    ]);
  });

  test('begins with a restart, and not with the crash before it', () => {
    expect(chainIn('faults: { at: 1s, crash: { nodes: 1, restart: after 1s } }', 2 * SECOND)).toMatchInlineSnapshot(`
      [
        "relay-1 restarts",
      ]
    `);
  });
});

const call = (at: string, node = 1, hops = 1) => `{ at: ${at}, call: { node: ${node}, hops: ${hops} } }`;
const crash = (at: string, node: number) => `{ at: ${at}, crash: ${node} }`;
const skew = (at: string) => `{ at: ${at}, skew: { nodes: 3, by: 1s } }`;
const FEW_CALLS = 'expect: { few calls: always }';

describe('the necessary messages', () => {
  const BEATS = `config: { beat: 1s, limit: 3 }, ${FEW_CALLS}`;

  /** When they arrive, in milliseconds. */
  function necessary(keys: string, concerned: readonly number[], fromUs = 0, most = 99) {
    const runner = runnerFor(planWith(keys));
    const found: ExplainedStep[] = [];
    runToCompletion(findNecessaryMessages(runner, concerned, fromUs, most, found));
    return found.map(({ step }) => step.event.timeUs / 1000);
  }

  test('are the latest ones, from a time on', () => {
    expect(necessary(BEATS, [])).toEqual([3_050, 2_050, 1_050]);
    expect(necessary(BEATS, [], 0, 2)).toEqual([3_050, 2_050]);
    expect(necessary(BEATS, [], 2 * SECOND)).toEqual([3_050, 2_050]);
    expect(necessary(BEATS, [], 2 * SECOND + 1)).toEqual([3_050]);
  });

  test('are none if a fault explains the failure', () => {
    expect(necessary(`script: ${call('1s', 1, 2)}, faults: ${crash('1070ms', 3)}, ${FEW_DOWN}`, [2])).toEqual([]);
  });

  test('are tried together if each can replace the others of its kind and link', () => {
    const keys = (
      other: number,
    ) => `script: [ ${call('1s')}, ${call('1s', other)} ], ${FEW_CALLS.replace('always', 'always from 2s')},
      faults: ${skew('2s')}`;
    expect(necessary(keys(1), [0])).toEqual([1_050]);
    expect(necessary(keys(2), [0])).toEqual([]);
  });
});

test('a message that matters is asked about with its sender and receiver, also if it was lost', () => {
  const { steps } = runnerFor(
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
