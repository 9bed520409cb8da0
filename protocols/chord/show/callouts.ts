/**
 * What a large ring says about single peers. There, a successor is in the next cell, so a line
 * cannot show that the pointer is wrong, or that it has been repaired.
 */
import type { Address, Scene, SceneFocus, SceneLink } from '../../../sim/protocol.ts';
import { betweenOrLast, successorIndex } from '../identifiers.ts';
import { isListed, type MembershipChange, type MembershipTimeline } from '../judge/timeline.ts';
import type { ChordTypes, ChordWorld } from '../types.ts';
import type { PeerView } from './view.ts';

type Focus = SceneFocus<ChordTypes>;
type Callout = NonNullable<Scene['callouts']>[number];
type Remark = Omit<Callout, 'at'>;

/** A peer may have several callouts. The most important ones come first. */
export function listCallouts(
  world: ChordWorld,
  timeline: MembershipTimeline,
  focus: Focus,
  { peers, wrong }: { readonly peers: readonly PeerView[]; readonly wrong: readonly SceneLink[] },
): readonly Callout[] {
  const { followed, steps = [], news: { sinceUs = world.nowUs, reacted = [] } = {} } = focus;
  const asked = steps.map(({ to }) => to);
  const changed = listChangesSince(timeline, sinceUs).map(({ peer }) => peer.address);
  const inTransit = peers.filter(({ status, phase }) => status === 'paused' || (status === 'up' && phase !== 'member'));
  const dead = [...wrong.map(({ to }) => to), ...asked].filter((address) => address >= 0 && !world.alive(address));
  const repaired = peers.filter(({ address, successor }) => successor?.state === 'right' && reacted.includes(address));
  const misplaced = peers
    .filter(({ successor, onRing }) => successor?.state !== 'right' || !onRing)
    .filter(({ address }) => isListed(timeline, world.process(address).boot.me));
  const result = describeResult(timeline, focus);
  // A request stays in the picture after its end, and must not hide what has happened to its peers since.
  const halted = [...result.map(({ process }) => process), ...(followed ? [followed.issuer] : [])].filter(
    (address) => world.process(address).status !== 'up',
  );
  const remarks: readonly Remark[] = [
    ...halted.map((each) => describeMembership(each, world)),
    ...result,
    ...misplaced.filter(({ successor }) => successor?.state !== 'right').map((peer) => describeSuccessor(peer, world)),
    ...(followed ? [{ process: followed.issuer, kind: 'route', words: ['asks'] } as const] : []),
    ...[...changed, ...dead, ...inTransit.map(({ address }) => address)].map((each) => describeMembership(each, world)),
    ...asked.map((process): Remark => ({ process, kind: 'route', words: [] })),
    ...misplaced.filter(({ onRing }) => !onRing).map(describeAppendage),
    ...repaired.map((peer) => describeSuccessor(peer, world)),
  ];
  return remarks.map((each) => ({ ...each, at: world.process(each.process).boot.me.id / world.config.ringSize }));
}

/** Under heavy churn, no picture has room for more. */
const MAX_CHANGES = 100;

/** The latest change comes first. */
function listChangesSince({ changes }: MembershipTimeline, sinceUs: number): readonly MembershipChange[] {
  const found = [];
  for (let each = changes; each && each.atUs > Math.max(0, sinceUs) && found.length < MAX_CHANGES; each = each.before)
    found.push(each);
  return found;
}

function describeResult(timeline: MembershipTimeline, { followed }: Focus): readonly Remark[] {
  const { outcome, judgement, endUs } = followed ?? {};
  if (outcome?.kind === 'fetched') return [{ process: outcome.from.address, kind: 'route', words: ['has it'] }];
  if (outcome?.kind === 'stored')
    return [{ process: outcome.at.address, kind: 'route', words: ['stores it', 'has it'] }];
  if (outcome?.kind !== 'found') return [];
  const process = outcome.owner.address;
  const owner = timeline.members.at(successorIndex(timeline.members, outcome.route.key));
  const ownsNow = owner?.address === process;
  if (judgement?.verdict === 'correct' || judgement?.verdict === 'unexpected')
    return [{ process, kind: 'route', words: ownsNow ? ['owns it', 'owner'] : ['owned it'] }];
  if (ownsNow) return [{ process, kind: 'misled', words: ['was not the owner', 'was wrong'] }];
  const returned: Remark = { process, kind: 'misled', words: ['is not the owner', 'not owner'] };
  if (owner === undefined) return [returned];
  const hasMoved = listChangesSince(timeline, endUs ?? 0).some(({ peer }) =>
    betweenOrLast(outcome.route.key - 1, peer.id, owner.id),
  );
  if (hasMoved) return [returned];
  return [returned, { process: owner.address, kind: 'missed', words: ['is the true owner', 'true owner', 'owns it'] }];
}

function describeSuccessor({ address: process, successor }: PeerView, world: ChordWorld): Remark {
  const to = world.process(process).state.successors.at(0)?.address ?? -1;
  if (to < 0) return { process, kind: 'wrong', words: ['has no successor', 'isolated'] };
  const pointsTo = world.process(to).name;
  if (successor?.state === 'right') return { process, kind: 'fixed', pointsTo, words: ['fixed'] };
  return { process, kind: 'wrong', pointsTo, words: ['wrong'] };
}

function describeAppendage({ address: process }: PeerView): Remark {
  return { process, kind: 'apart', words: ['not linked in', 'unlinked'] };
}

function describeMembership(process: Address, world: ChordWorld): Remark {
  const { status, state } = world.process(process);
  if (status === 'down') return { process, kind: 'crashed', words: ['crashed'] };
  if (status === 'gone') return { process, kind: 'left', words: ['left'] };
  if (status === 'paused') return { process, kind: 'paused', words: ['paused'] };
  if (state.phase === 'leaving') return { process, kind: 'left', words: ['leaving'] };
  return { process, kind: 'joined', words: [state.phase === 'member' ? 'joined' : 'joining'] };
}
