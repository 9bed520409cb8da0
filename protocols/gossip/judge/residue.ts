/** The residue of Demers et al. 1987: the share of the peers that an update never reaches. */
import { type Address, memoize, type ProcessView, type RunSummary } from '../../../sim/protocol.ts';
import { mean, ratio } from '../../common/numbers.ts';
import { entriesOf, get } from '../../common/trie.ts';
import { liveProcesses } from '../../common/world.ts';
import { find } from '../by-origin.ts';
import type { GossipTypes } from '../types.ts';
import { EMPTY_HISTORY, findVersionIndex, firstMadeSince, reachedAfterUs, type VersionRecord } from './ground-truth.ts';
import type { JudgeState } from './state.ts';
import { listSettledUpdates } from './updates.ts';

type Run = RunSummary<GossipTypes, JudgeState>;
type Peer = ProcessView<GossipTypes>;

export function residue(run: Run): number {
  return mean(
    listSettledUpdates(run).flatMap((update) => {
      const share = shareOfAllMissed(update);
      return share > 0 ? (shareOfSurvivorsMissed(update, run) ?? []) : share;
    }),
  );
}

function shareOfAllMissed({ arrivals, liveThen }: VersionRecord): number {
  return 1 - ratio(arrivals + 1, liveThen);
}

/** Of the peers that have run since the update. Undefined if it has died with its holders. */
function shareOfSurvivorsMissed(update: VersionRecord, run: Run): number | undefined {
  const { metadata, madeAtUs } = update;
  const { origin } = metadata;
  const survivors = listStartsUs(run).findLastIndex((us) => us <= madeAtUs) + 1;
  const hasOriginSurvived = run.world.alive(origin) && run.world.process(origin).startedAtUs <= madeAtUs;
  // No other peer has survived. Leaving this update out would keep only the complete ones.
  if (survivors === Number(hasOriginSurvived))
    return reachedAfterUs(update, 100) === undefined ? shareOfAllMissed(update) : 0;
  const truth = get(run.judged.origins, origin) ?? EMPTY_HISTORY;
  const index = findVersionIndex(truth, metadata, firstMadeSince(truth, madeAtUs + 1));
  const informed = listInformedPeers(run).get(origin) ?? [];
  const reached = informed.filter(({ address, state, startedAtUs }) => {
    if (startedAtUs > madeAtUs) return false;
    const entry = find(state.store, origin);
    const dropped = get(get(run.judged.dropped, address) ?? null, origin) ?? -1;
    return address === origin || dropped >= index || (entry && findVersionIndex(truth, entry.metadata) >= index);
  });
  return reached.length === 0 ? undefined : 1 - reached.length / survivors;
}

/** When the live peers started, in ascending order. */
const listStartsUs = memoize(({ world }: Run) =>
  liveProcesses(world)
    .map(({ startedAtUs }) => startedAtUs)
    .sort((a, b) => a - b),
);

/**
 * For each origin of an incomplete update, the live peers that hold or have dropped any of its versions.
 * In a large network they are few, so that no update has to ask all peers.
 */
const listInformedPeers = memoize((run: Run): ReadonlyMap<Address, readonly Peer[]> => {
  const incomplete = listSettledUpdates(run).filter((update) => shareOfAllMissed(update) > 0);
  const informed = new Map<Address, Peer[]>(incomplete.map(({ metadata }) => [metadata.origin, []]));
  for (const peer of liveProcesses(run.world)) {
    const addTo = (origin: Address) => {
      const peers = informed.get(origin);
      if (peers?.at(-1) !== peer) peers?.push(peer);
    };
    addTo(peer.address);
    for (const { origin } of peer.state.store) addTo(origin);
    for (const [origin] of entriesOf(get(run.judged.dropped, peer.address) ?? null)) addTo(Number(origin));
  }
  return informed;
});
