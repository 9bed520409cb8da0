/** The steps of a search in words. What a superpeer sends next tells whether its index has the file. */
import type { SceneStep } from '../../../sim/protocol.ts';
import { nameOf } from '../../common/world.ts';
import type { SuperpeerWorld } from '../judge/ground-truth.ts';
import type { Message } from '../messages.ts';
import { briefNotFound } from './describe.ts';

export function describeSteps(steps: readonly SceneStep[], world: SuperpeerWorld): readonly SceneStep[] {
  const sentNext = new Map<number, Message>();
  const describe = (step: SceneStep): SceneStep => {
    const message = step.message as Message;
    sentNext.set(step.from, message);
    if (message.kind === 'miss')
      return { ...step, holder: null, words: [briefNotFound(message.incomplete), 'not found', 'miss'] };
    if (message.kind === 'hit')
      return { ...step, holder: message.peer, words: [`found at ${nameOf(message.peer, world)}`, 'found'] };
    if (message.kind !== 'search' && message.kind !== 'lookup') return step;
    const next = step.fate === 'arrived' ? sentNext.get(step.to) : undefined;
    const isMiss = next?.kind === 'miss' || next?.kind === 'lookup';
    const isHit = next?.kind === 'hit' && next.superpeer === step.to;
    const result = isHit ? 'in its index' : isMiss ? 'not in its index' : step.result;
    return { ...step, words: [`who has ${message.name}?`, `${message.name}?`, 'search'], result };
  };
  return steps.toReversed().map(describe).reverse();
}
