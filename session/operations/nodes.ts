/** The nodes that a choice of the menu "What if?" can act on, if none is selected. */
import type { Address } from '../../sim/index.ts';
import type { Peer, ViewModel } from '../view/view-model.ts';
import { findChoice } from '../view/what-if-menu.ts';

/** The most likely one is first: the last client for an operation, and the responder for a fault. */
export function listNodesFor(key: string, view: ViewModel): readonly Peer[] {
  const { peers, suggestions } = view;
  const isPossible = ({ address }: Peer) => {
    const choice = findChoice(key, { selected: address, marked: [], message: null }, view);
    return choice?.obstacle === null && (choice.does !== 'operate' || suggestions.listAccepted(address).length > 0);
  };
  const likely = key === 'o' ? findNamed(suggestions.listIssuers(), view) : listResponders(view);
  return [...new Set([...likely, ...peers])].filter(isPossible);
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

function findNamed(names: readonly string[], { peers }: ViewModel): readonly Peer[] {
  return names.flatMap((name) => peers.find((peer) => peer.name === name) ?? []);
}
