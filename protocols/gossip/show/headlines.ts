/** What the peers lack after a fault, and what the sides of a partition still know of each other, in plain words. */
import { type Address, formatNumber, type Headlines, type NetworkSide, type Violation } from '../../../sim/protocol.ts';
import { get, has } from '../../common/trie.ts';
import { find } from '../by-origin.ts';
import type { JudgeState } from '../judge/state.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';

/** The sentence about the sides looks at each pair of peers. */
const MAX_PEERS = 128;

/** For a violation about a peer and the origin of a list. Any other keeps its message. */
const aboutList =
  (describe: (peer: string, origin: string) => string) =>
  ({ processes, message }: Violation, world: GossipWorld) => {
    const [peer, origin] = processes.map((address) => world.process(address).name);
    return origin === undefined ? message : describe(peer, origin);
  };

const describeUnheardRestart = aboutList((peer, origin) => `${peer} has not heard that ${origin} has restarted`);

export const headlines: Headlines<GossipTypes, JudgeState> = {
  properties: {
    'a peer is running': { restored: 'a peer runs again' },
    'no list overdue': {
      restored: 'all peers have recent lists of each other again',
      describeDamage: aboutList((peer, origin) => `${peer} has no recent list of ${origin}`),
    },
    'no list from before a restart': {
      restored: 'all peers have heard of the restart',
      describeDamage: describeUnheardRestart,
    },
    'no list aged by a clock': { restored: 'no clock makes a list look too old' },
    'no false suspicion': { restored: 'nobody suspects a live peer' },
    'no dead list in use': { restored: 'nobody uses the list of a dead peer' },
    'means accurate': {
      restored: 'all estimates are near the mean again',
      describeDamage: () => 'some estimates are far from the mean',
    },
    'version monotonic': { describeDamage: () => 'a peer has replaced a list by an older one' },
    'no fabrication': { describeDamage: () => 'a peer holds a list that nobody has published' },
    'all up to date': { describeDamage: aboutList((peer, origin) => `${peer} lacks the latest list of ${origin}`) },
    convergence: {
      describeDamage: aboutList((peer, origin) => `an update of ${origin} has not reached ${peer} in time`),
    },
    'dead metadata gone': {
      describeDamage: aboutList((peer, origin) => `${peer} still holds the list of ${origin}, which died long ago`),
    },
    'no zombie': {
      describeDamage: aboutList((peer, origin) => `${peer} holds a list of ${origin} that should have expired`),
    },
    'restarts heard': { describeDamage: describeUnheardRestart },
    'no flicker': { describeDamage: () => 'a peer has learned an expired list again' },
    'no stale names': { describeDamage: () => 'a peer uses a list that is too old for its results' },
    'dead suspected': {
      describeDamage: aboutList((peer, origin) => `${peer} does not suspect ${origin}, which is dead`),
    },
    'files survive restarts': {},
  },
  describeSides,
};

function describeSides(sides: readonly NetworkSide[], world: GossipWorld, judgeState: JudgeState): string | null {
  if (world.size > MAX_PEERS) return null;
  const opinions = sides.flatMap((side) => {
    const origins = sides.flatMap((other) => (other === side ? [] : other.members));
    return side.members.flatMap((peer) => origins.flatMap((origin) => rateList(peer, origin, world, judgeState) ?? []));
  });
  const count = (opinion: (typeof opinions)[number]) => opinions.filter((each) => each === opinion).length;
  const share = (part: number) =>
    `${formatNumber(part)} of their ${formatNumber(opinions.length)} lists from another side`;
  if (opinions.length === 0) return null;
  if (count('forgotten') === opinions.length)
    return 'the files beyond the cut exist, but are forgotten: searches for those go wrong';
  if (count('forgotten') > 0) return `the peers have forgotten ${share(count('forgotten'))}`;
  if (count('suspected') > 0) return `the peers suspect ${share(count('suspected'))}`;
  return 'the peers still trust their lists from another side';
}

/** Null if the peer has never had a list of that origin. */
function rateList(peer: Address, origin: Address, world: GossipWorld, { dropped }: JudgeState) {
  const { store, suspects } = world.process(peer).state;
  if (find(store, origin) === undefined) return has(get(dropped, peer) ?? null, origin) ? 'forgotten' : null;
  return suspects.some((each) => each.origin === origin) ? 'suspected' : 'trusted';
}
