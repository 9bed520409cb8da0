import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { causalChain } from '../../../sim/why/messages.ts';
import { stepText } from '../../../sim/why/sentences.ts';
import { planWith, runnerFor } from './timed-relays.ts';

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
