/** Hosted code may take the refusal of a network API for a network error. Its nodes then never meet, and any invariant holds. */
import type { Simulation } from '../../simulation/simulation.ts';
import type { MissingEvidence } from './missing-evidence.ts';

const NETWORK_API = /^(fetch|WebSocket|EventSource|dns|net|tls|dgram|https?|http2)\b/;

/** Null if a message was sent: the refused call may then be optional, as is the search for a file. */
export function findRefusedNetwork({ refusedApis, counters }: Simulation): MissingEvidence | null {
  const api = refusedApis.find((name) => NETWORK_API.test(name));
  if (api === undefined || counters.sent > 0) return null;
  const reason = `no message was sent, and ${api} is not available in a simulation`;
  return { cause: 'mistake', reason, remedy: 'Use node:net, node:dgram, host.send() or host.request().' };
}
