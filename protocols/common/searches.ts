/** How the judges of supernodes and superpeers rate searches. */
import type { Address, Judgement, OperationId, OperationRecord, ProtocolTypes, World } from '../../sim/protocol.ts';
import { countAnswer, NO_INCIDENTS } from './incidents.ts';
import { get, remove, set, type Trie } from './trie.ts';
import { nameOf } from './world.ts';

export type Searches = Readonly<typeof NO_SEARCHES>;

/** The part of a judge's memory that is about searches. */
export const NO_SEARCHES = {
  /** By search that is not answered yet: when it began. */
  began: null as Trie<number>,
  wrong: NO_INCIDENTS,
  falseNegatives: NO_INCIDENTS,
};

export function searchBegan<J extends Searches>(judged: J, { id, startUs }: OperationRecord): J {
  return { ...judged, began: set(judged.began, id, startUs) };
}

/** A client got its answer. @param rate rates each thing that it asked for. */
export function searchAnswered<J extends Searches>(
  judged: J,
  id: OperationId,
  nowUs: number,
  rate: (startUs: number) => readonly Judgement[],
): J {
  return rate(get(judged.began, id) ?? nowUs).reduce(countAnswer, { ...judged, began: remove(judged.began, id) });
}

export const CORRECT: Judgement = { verdict: 'correct' };

export function good(isGood: boolean, otherwise: string, why: string): Judgement {
  return isGood ? CORRECT : { verdict: otherwise, why };
}

/** Nothing was found, and no registered holder had it. Did one have it that was never registered? */
export function verdictOnUnregistered<P extends ProtocolTypes>(
  holder: Address | null,
  what: string,
  registry: string,
  world: World<P>,
): Judgement {
  if (holder === null) return CORRECT;
  const why = `${what} was not found: ${nameOf(holder, world)} had it, but no ${registry} had ever registered it`;
  return { verdict: 'unserved', formerly: 'correct', why };
}
