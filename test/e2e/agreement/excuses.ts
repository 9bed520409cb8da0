/** The exceptions to the laws of `laws.ts`. Each could hide a bug, so they are few and narrow. */
import { liveProcesses } from '../../../lib/protocol.ts';

const WRITES = ['addFile', 'removeFile', 'addResource', 'removeResource', 'upload'];
const listWords = (text) => (text ?? '').split(/[ ,:/]+/);

const overlap = (one, other, marginUs = 0) =>
  one !== other && other.startUs <= one.endUs && one.startUs <= (other.endUs ?? Infinity) + marginUs;

const isSearch = ({ operation }) => /^(find|search)/.test(operation);

/** By system, the flaws of `described` that make a request fail without any fault. */
const FLAWS = {
  // Crossed responses. The response to a search may arrive just after its end.
  supernode: (request, all) =>
    isSearch(request) && all.some((other) => isSearch(other) && overlap(request, other, 1e6)),
  // The non-atomic read.
  news: (request, all) => /unread|as read/.test(request.why) && all.some((other) => overlap(request, other)),
  // An upload is acknowledged before the index has it.
  superpeer: ({ operation, verdict }) => operation === 'upload' && verdict === 'lost',
};

/** Why a request may fail although the system is in order. */
const FAILURES = {
  'its client is down': ({ verdict, why }) => verdict === 'unserved' && /^no process with/.test(why),

  'fewer peers are up than its quorum needs': ({ verdict, id }, { run }) =>
    verdict === 'unanswered' &&
    liveProcesses(run.world).length < run.history.find((each) => each.id === id).operation.quorum,

  // A holder changes its files before any other process can know. In gossip, a change then has to spread, as the first lists do.
  'a write of that file is on its way': (request, { requests, run }) => {
    const { t1Us = 0, spreadBoundUs = 0 } = run.world.config;
    const words = [...listWords(request.question), ...listWords(request.why)];
    const isOfFile = ({ operation, question }) =>
      WRITES.includes(operation) && operation !== request.operation && words.includes(listWords(question).at(-1));
    const isFirstSpread =
      request.verdict === 'missing' &&
      request.startUs < Math.min(spreadBoundUs, run.recoveries.list()[0]?.startUs ?? Infinity);
    return isFirstSpread || requests.some((other) => isOfFile(other) && overlap(request, other, t1Us + spreadBoundUs));
  },

  'the variant described has that flaw without any fault': (request, { plan, requests }) =>
    plan.variant === 'described' && FLAWS[plan.system.name]?.(request, requests),

  'the scenario shows a flaw that needs no fault': ({ operation, verdict }, { failedWithoutFaults }) =>
    failedWithoutFaults.some((other) => other.operation === operation && other.verdict === verdict),
};

export function excuseFailure(request, context): string | undefined {
  return Object.keys(FAILURES).find((name) => FAILURES[name](request, context));
}

/** Why nothing may count the anomaly of a violated invariant. */
export function excuseCount(invariant: string): string | undefined {
  return invariant === 'no stored key lost' ? 'no download has asked for the lost key' : undefined;
}

/** Why a result may be bad although it was right for a while. */
export function excuseVerdict({ operation, judgement }): string | undefined {
  const isWrite = WRITES.includes(operation.kind) || ['lost', 'duplicate'].includes(judgement.verdict);
  return isWrite ? 'a write must last until its end' : undefined;
}
