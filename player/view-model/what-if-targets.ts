/** The nodes that a choice of the menu "What if?" can act on, if none is selected. */
import type { Address } from '../../sim/index.ts';
import type { Peer } from './peers.ts';
import type { ViewModel } from './view-model.ts';
import { findChoice } from './what-if-menu.ts';

/** The most likely one is first: the last client for an operation, and the responder for a fault. */
export function listNodesFor(key: string, view: ViewModel): readonly Peer[] {
  const { peers, suggestions } = view;
  // Whether a choice has an obstacle depends only on the node's status.
  const choices = new Map<Peer['status'], ReturnType<typeof findChoice>>();
  const isPossible = ({ address, status }: Peer) => {
    if (!choices.has(status))
      choices.set(status, findChoice(key, { selected: address, marked: [], message: null }, view));
    const choice = choices.get(status);
    return choice?.obstacle === null && (choice.does !== 'operate' || suggestions.listAccepted(address).length > 0);
  };
  const listClients = () =>
    findNamed(suggestions.listIssuers(), view).concat(peers.filter(({ address }) => suggestions.isClient(address)));
  const likely = new Set(key === 'o' ? listClients() : listResponders(view));
  return [...likely].concat(peers.filter((peer) => !likely.has(peer))).filter(isPossible);
}

/** The nodes that the followed request's result names, and then those that the request reached last. */
function listResponders(view: ViewModel): readonly Peer[] {
  const { followed, scene, sentence, texts, peers } = view;
  if (followed === null) return [];
  const words =
    followed.outcome === null ? [] : `${texts.outcome(followed.outcome)} ${sentence}`.split(/[\s,;:()]+|\.$/);
  const reached: readonly Address[] = [...new Set(scene.arrows.map(({ to }) => to))].reverse();
  return [...findNamed(words, view), ...reached.flatMap((address) => peers[address] ?? [])].filter(
    ({ address }) => address !== followed.issuer,
  );
}

function findNamed(names: readonly string[], { peers, suggestions }: ViewModel): readonly Peer[] {
  return names.flatMap((name) => peers[suggestions.findAddress(name) ?? -1] ?? []);
}
