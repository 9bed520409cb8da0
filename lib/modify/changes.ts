/** What `modify` can change in each of the five systems. Users' code depends on all of this. */
import type * as chord from '../../protocols/chord/messages.ts';
import type { ChordConfig } from '../../protocols/chord/setup/config.ts';
import type { LookupResult, Peer, PeerState, Target } from '../../protocols/chord/state.ts';
import type { ChordTypes } from '../../protocols/chord/types.ts';
import type { GossipDatagram, QuorumReply, QuorumRequest } from '../../protocols/gossip/messages.ts';
import type { GossipTypes } from '../../protocols/gossip/types.ts';
import type * as news from '../../protocols/news/messages.ts';
import type * as newsRoles from '../../protocols/news/types.ts';
import type * as supernode from '../../protocols/supernode/messages.ts';
import type { NodeRole, SupernodeRole } from '../../protocols/supernode/types.ts';
import type * as superpeer from '../../protocols/superpeer/messages.ts';
import type { BalancerRole, PeerRole, SuperpeerRole } from '../../protocols/superpeer/types.ts';
import type {
  Context,
  DatagramInput,
  Kinded,
  OfKind,
  ProtocolTypes,
  ReplyInput,
  RequestInput,
} from '../../sim/protocol.ts';

/** Gets the arguments of the function that it replaces, and then that function. */
type Replacement<Args extends unknown[], Result> = (...args: [...Args, original: (...args: Args) => Result]) => Result;

/** The handlers of a role that receives these datagrams, requests and replies. */
type Handlers<P extends ProtocolTypes, Datagram extends Kinded, Request extends Kinded, Reply extends Kinded> = {
  readonly [Kind in (Datagram | Request | Reply)['kind']]?: Replacement<
    [
      state: P['State'],
      input:
        | (Kind extends Datagram['kind'] ? DatagramInput<P, OfKind<Datagram, Kind>> : never)
        | (Kind extends Request['kind'] ? RequestInput<P, OfKind<Request, Kind>> : never)
        | (Kind extends Reply['kind'] ? ReplyInput<P, OfKind<Reply, Kind>> : never),
      ctx: Context<P>,
    ],
    P['State']
  >;
};

/** Without the whole table of rules, which is private. */
interface ChordPeer extends Omit<ChordTypes, 'Config'> {
  Config: ChordConfig;
}

type Rule<Args extends unknown[] = [], Result = PeerState> = Replacement<
  [state: PeerState, ...Args, ctx: Context<ChordPeer>],
  Result
>;

interface ChordRules {
  /** The key's owner if this peer knows it, normally its successor. With null, the lookup goes on. */
  readonly knownOwner?: Rule<[target: Target], Peer | null>;
  /** The next hop of a lookup, or null. This peer itself, and one in `target.avoid`, count as null. */
  readonly closestPrecedingNode?: Rule<[target: Target], Peer | null>;
  /** Ends a lookup at its initiator. After a failure, the result's `owner` is null. */
  readonly finish?: Rule<[result: LookupResult]>;
  /** Asks the successor for its neighbours, in a round of stabilization. */
  readonly stabilize?: Rule;
  /** The other peer thinks that it might be this peer's predecessor. */
  readonly notify?: Rule<[other: Peer]>;
}

export const CHORD_RULES: readonly (keyof ChordRules & keyof ChordTypes['Config']['rules'])[] = [
  'knownOwner',
  'closestPrecedingNode',
  'finish',
  'stabilize',
  'notify',
];

export interface ChordChanges {
  readonly rules?: ChordRules;
  readonly messages?: { readonly peer?: Handlers<ChordPeer, chord.Datagram, chord.Request, chord.Reply> };
}

export interface GossipChanges {
  readonly messages?: { readonly peer?: Handlers<GossipTypes, GossipDatagram, QuorumRequest, QuorumReply> };
}

export interface NewsChanges {
  readonly messages?: {
    readonly client?: Handlers<newsRoles.ClientTypes, never, never, news.Reply>;
    readonly agent?: Handlers<newsRoles.AgentTypes, never, news.AgentRequest, news.Reply>;
    readonly gateway?: Handlers<newsRoles.GatewayTypes, never, news.GatewayRequest, news.Reply>;
    readonly node?: Handlers<newsRoles.NodeTypes, never, news.NodeRequest, news.Reply>;
    readonly database?: Handlers<newsRoles.DatabaseTypes, never, news.DatabaseRequest, news.Reply>;
    readonly arbiter?: Handlers<newsRoles.ArbiterTypes, never, news.ArbiterRequest, never>;
  };
}

export interface SupernodeChanges {
  readonly messages?: {
    readonly supernode?: Handlers<SupernodeRole, supernode.Datagram, supernode.ToSupernode, supernode.Reply>;
    readonly node?: Handlers<NodeRole, never, supernode.ToNode, supernode.Reply>;
  };
}

export interface SuperpeerChanges {
  readonly messages?: {
    readonly superpeer?: Handlers<
      SuperpeerRole,
      superpeer.Goodbye | superpeer.Probe,
      superpeer.ToSuperpeer,
      superpeer.Reply
    >;
    readonly balancer?: Handlers<BalancerRole, superpeer.Goodbye, superpeer.ToBalancer, superpeer.Reply>;
    readonly peer?: Handlers<PeerRole, superpeer.Goodbye | superpeer.Available, superpeer.ToPeer, superpeer.Reply>;
  };
}
