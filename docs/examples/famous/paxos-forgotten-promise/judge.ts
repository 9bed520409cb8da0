/** The test oracle. It remembers what acceptors have promised and accepted, even if they do not. */
import type { Address, Judge, Property, World } from 'peerscope/protocol';
import type { PaxosTypes, Proposal } from './paxos.ts';

/** A proposal, and the acceptors that have ever accepted it. */
export type Ballot = Proposal & { readonly by: readonly Address[] };

export interface History {
  readonly ballots: readonly Ballot[];
  /** The highest promise that each acceptor has sent. */
  readonly promises: Readonly<Partial<Record<Address, number>>>;
}

export const judge: Partial<Judge<PaxosTypes, History>> = {
  init: () => ({ ballots: [], promises: {} }),
  observe: (history, seen) =>
    seen.kind === 'noted' ? { ...history, ballots: addVote(history.ballots, seen.note, seen.address) } : history,
  observeEffect(history, address, effect) {
    const message = effect.value as PaxosTypes['Message'];
    if (effect.kind !== 'send' || message.kind !== 'promise') return history;
    const highest = Math.max(message.number, history.promises[address] ?? 0);
    return { ...history, promises: { ...history.promises, [address]: highest } };
  },
  verdict(history, _atStart, { outcome }, world) {
    const [first] = findChosen(history, world);
    if (outcome === null || outcome.value === first.value) return { verdict: 'correct' };
    return { verdict: 'wrong', why: `"${first.value}" was chosen too` };
  },
};

export const oneValue: Property<PaxosTypes, History> = {
  description: 'Agreement: only one value is ever chosen.',
  check(world, history) {
    const [first, second] = findChosen(history, world);
    if (second === undefined) return null;
    const describe = ({ value, by }: Ballot) => {
      const names = by.map((address) => world.process(address).name).join(', ');
      return `${names.replace(/, (?!.*,)/, ' and ')} chose "${value}"`;
    };
    const processes = [...new Set([...first.by, ...second.by])];
    return { message: `${describe(first)}, but ${describe(second)}`, processes };
  },
};

/** The first ballot in which each value was chosen. */
export function findChosen({ ballots }: History, { config }: World<PaxosTypes>): readonly Ballot[] {
  const chosen = ballots.filter(({ by }) => by.length >= config.quorum);
  return chosen.filter(({ value }, index) => chosen.findIndex((each) => each.value === value) === index);
}

function addVote(ballots: readonly Ballot[], { number, value }: Proposal, address: Address): readonly Ballot[] {
  const known = ballots.find((each) => each.number === number);
  const ballot = { number, value, by: [...new Set([...(known?.by ?? []), address])] };
  return known === undefined ? [...ballots, ballot] : ballots.map((each) => (each === known ? ballot : each));
}
