/**
 * Where a wrong result comes from. Handlers are pure, so the last steps of its causal chain can be
 * repeated on the earlier states of their processes. A step that changes what they would send has
 * stored a belief on which the result rests.
 */

import { toJson } from '../../base/flow-style.ts';
import { stepOf } from '../../contract/context.ts';
import type { Effect } from '../../contract/effect.ts';
import type { Input } from '../../contract/input.ts';
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import { Stream } from '../../random/stream.ts';
import type { Fact, RunStep } from '../../steps/recorder.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import { type Item, mentions } from './item.ts';
import { kindOf } from './patterns.ts';
import type { ExplainedStep } from './question.ts';
import { MAX_ALIKE, MAX_PARTS } from './sizes.ts';
import { MAX_EXAMINED } from './state-history.ts';

/** A save or a timer may differ with any part of the state. */
const OUTPUTS: ReadonlySet<Effect['kind']> = new Set(['send', 'multicast', 'request', 'reply', 'complete']);

export function findOrigins(
  chain: readonly ExplainedStep[],
  item: Item,
  runner: CounterfactualRunner,
): readonly RunStep[] {
  return chain.slice(-MAX_PARTS).flatMap((link) => findOriginsOfStep(link, item, runner));
}

function findOriginsOfStep(
  { step, fact }: ExplainedStep,
  item: Item,
  { plan, history, context }: CounterfactualRunner,
) {
  if (fact.what !== 'input') return [];
  const { machine } = plan.system.roles[context.world.process(fact.process).role];
  // Hosted code runs only within its simulation.
  if (machine.code !== undefined) return [];
  const environment = { self: fact.process, nowUs: step.event.timeUs, config: plan.config };
  const outputsIn = (state: unknown) => {
    try {
      const { effects } = stepOf(machine, state, fact.input, { ...environment, random: new Stream(0) });
      return toJson(effects.flatMap(({ kind, target, value }) => (OUTPUTS.has(kind) ? [kind, target, value] : [])));
    } catch {
      // The handler need not expect this input in an earlier state.
      return null;
    }
  };
  return history
    .of(fact.process)
    .filter((each) => each.step.event.number < step.event.number)
    .slice(-MAX_EXAMINED)
    .filter((each) => !each.step.facts.some((other) => isAboutOtherItem(other, fact.input, item)))
    .filter(({ before, after }) => outputsIn(before) !== outputsIn(after))
    .slice(-MAX_ALIKE)
    .map((each) => each.step);
}

/** The same request for another item changes the outputs too, but only by a counter, such as the id of a query. */
function isAboutOtherItem(earlier: Fact, input: Input<ProtocolTypes>, item: Item): boolean {
  if (earlier.what !== 'input' || !('message' in earlier.input) || !('message' in input)) return false;
  const { message } = earlier.input;
  return kindOf(message) === kindOf(input.message) && mentions(input.message, item) && !mentions(message, item);
}
