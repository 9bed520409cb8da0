/** Why a peer did not know something, or still believed it, in plain sentences. */
import type { Flaws, ProcessView } from '../../../sim/protocol.ts';
import { type Address, formatDuration, type OperationRecord, type Reason } from '../../../sim/protocol.ts';
import { beforeText, stoppedText } from '../../common/texts.ts';
import { allAddresses, nameOf } from '../../common/world.ts';
import { find } from '../by-origin.ts';
import { carriedIn, type GossipMessage } from '../messages.ts';
import { isNewer, type Stamp, sameNames, UNPUBLISHED, versionText } from '../metadata.ts';
import type { GossipTypes, GossipWorld } from '../types.ts';

export const flaws: Flaws = {
  ageTravels: {
    sentence: 'Peers keep sending each other the last version of a folder, and take it for a sign of life.',
    breaks: ['ghost', 'no zombie', 'dead metadata gone'],
  },
  incarnations: {
    sentence: 'A peer that restarts counts its versions from 0 again.',
    breaks: ['missing', 'outdated', 'restarts heard', 'convergence', 'all up to date', 'no false suspicion'],
  },
  deathCertificates: {
    sentence: 'A peer deletes an expired folder, but another one has not yet, and sends it again.',
    // A dead peer whose metadata comes back is trusted again.
    breaks: ['no flicker', 'dead suspected'],
  },
  answersBoundAge: {
    sentence: 'A peer answers from what it has, however old that is.',
    breaks: ['outdated', 'no stale names'],
  },
};

export function explain(
  { operation, outcome, issuer }: OperationRecord<GossipTypes>,
  world: GossipWorld,
): Reason | null {
  /** The first peer that the answer names wrongly, or leaves out. */
  const mistaken = (
    named: readonly { readonly origin: Address }[],
    belongs: (peer: ProcessView<GossipTypes>) => boolean,
  ) =>
    allAddresses(world).find(
      (each) => named.some(({ origin }) => origin === each) !== (world.alive(each) && belongs(world.process(each))),
    );
  let origin = operation.kind === 'filesOf' ? operation.origin : undefined;
  if (outcome?.kind === 'members') origin = mistaken(outcome.members, ({ boot }) => boot.publishes);
  if (outcome?.kind === 'holders' && operation.kind === 'whoHas')
    origin = mistaken(outcome.holders, ({ state }) => state.folder.includes(operation.file));
  return origin === undefined ? null : explainKnowledge(issuer, origin, world);
}

/** Explains how a holder's entry differs from the origin's real state. */
export function explainKnowledge(holder: Address, origin: Address, world: GossipWorld): Reason | null {
  const sentences = knowledgeSentences(holder, origin, world);
  const matters: Reason['matters'] = (message, _from, to) =>
    to === holder && carriedIn(message as GossipMessage).some(({ metadata }) => metadata.origin === origin);
  return sentences.length === 0 ? null : { sentences, processes: [holder, origin], matters };
}

function knowledgeSentences(holder: Address, origin: Address, world: GossipWorld): readonly string[] {
  const { name, state, startedAtUs } = world.process(origin);
  const it = nameOf(holder, world);
  const entry = find(world.process(holder).state.store, origin);
  const before = (us: number) => beforeText(us, world.nowUs);
  if (!world.alive(origin))
    return [
      `${stoppedText(origin, world)}, and could not say so.`,
      ...(entry ? [`${it} last got its folder ${before(entry.heardAtUs)}.`] : []),
    ];
  const { own, ownMadeAtUs, folder } = state;
  const everyT1 = `Peers read their folders every ${formatDuration(world.config.t1Us)}.`;
  if (own.version === UNPUBLISHED)
    return [`${name} had not read its folder yet, so no peer could know its files.`, everyT1];
  if (entry !== undefined && isNewer(entry.metadata, own))
    return [
      `${name} restarted ${before(startedAtUs)}.`,
      `${it} still has version ${entry.metadata.version} from before, so it takes version ${own.version} for an old one.`,
    ];
  const unread = sameNames(own.files, folder) ? [] : [`${name} had not published its latest files yet.`, everyT1];
  if (holder === origin || (entry !== undefined && !isNewer(own, entry.metadata))) return unread;
  const has = entry === undefined ? 'had nothing' : `still had version ${versionText(entry.metadata)}`;
  const cut = world.reachable(origin, holder) ? [] : [`The network did not connect ${name} and ${it}.`];
  return [`${it} ${has} of ${name}, which made version ${versionText(own)} ${before(ownMadeAtUs)}.`, ...cut, ...unread];
}

/** `version 7 of W`, without the incarnation. */
export function describeVersion({ origin, version }: Stamp, world: GossipWorld): string {
  return `version ${version} of ${nameOf(origin, world)}`;
}
