/** Why an answer was wrong, or a property broke, in plain sentences. */
import type { Flaws } from '../../../sim/protocol.ts';
import { type Address, counted, formatDuration, type OperationRecord, type Reason } from '../../../sim/protocol.ts';
import { stoppedText } from '../../common/texts.ts';
import { addressesIn } from '../../common/trie.ts';
import { nameOf } from '../../common/world.ts';
import { homeOf } from '../node-registration.ts';
import type { SupernodeTypes } from '../types.ts';
import { findLocation, liveSupernodes, type SupernodeWorld } from './ground-truth.ts';

export const flaws: Flaws = {
  answersEchoId: {
    sentence: 'A 21 says where a file is, but not which file.',
    breaks: ['wrong', 'false negative', 'no wrong location', 'no false negative'],
  },
  retriesQueries: {
    sentence: 'A question is sent only once, and a lost message looks like "not found".',
    breaks: ['false negative', 'no false negative'],
  },
  verifiesLocations: { sentence: 'A node does not try a location before it names it.', breaks: ['stale'] },
  reregisters: {
    sentence: 'Nodes register only once, and a supernode that starts again has an empty index.',
    breaks: ['lost', 'unserved', 'false negative', 'indexes accurate', 'every live node registered'],
  },
  failsOver: {
    sentence: 'A node uses no other supernode when its own one is down.',
    breaks: ['failed', 'lost', 'unserved', 'every live node registered'],
  },
  keepsAllLocations: {
    sentence: 'A supernode keeps one location for each file: that of the node that registered last.',
    breaks: ['lost', 'unserved', 'false negative', 'no false negative', 'indexes accurate'],
  },
};

export function explain(
  { issuer, operation, outcome, judgement }: OperationRecord<SupernodeTypes>,
  world: SupernodeWorld,
): Reason | null {
  if (judgement?.verdict === 'correct' || !('id' in operation)) return null;
  const { state } = world.process(issuer);
  const asked = state.role === 'node' ? homeOf(state) : issuer;
  const resolved = outcome?.kind === 'found' ? findLocation(outcome.location, world) : null;
  if (resolved === null) return null;
  const [name, wanted] = [nameOf(asked, world), operation.name];
  if (judgement?.verdict !== 'wrong' || resolved.fileName === wanted) return explainInaccuracy(world, resolved.address);
  return {
    sentences: [
      `${name} got an answer to another search, for ${resolved.fileName}.`,
      `It gave it to its oldest open search: ${wanted}.`,
    ],
    processes: [asked, resolved.address],
  };
}

/** A dead node is known until it has missed some checks. @param only this node; default: any. */
export function explainInaccuracy(world: SupernodeWorld, only?: Address): Reason | null {
  const { strikes, healthEveryUs } = world.config;
  for (const [supernode, { registrations }] of liveSupernodes(world)) {
    const dead = addressesIn(registrations).find((node) => !world.alive(node) && node === (only ?? node));
    if (dead === undefined) continue;
    const checks = `Supernodes check their nodes every ${formatDuration(healthEveryUs)}, and remove them after ${counted(strikes, 'missed check')}.`;
    return {
      sentences: [`${stoppedText(dead, world)}, and ${nameOf(supernode, world)} had not noticed.`, checks],
      processes: [dead, supernode],
    };
  }
  return null;
}
