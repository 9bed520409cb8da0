/** Settings of news that have no effect. */
import { counted, type RunWithFaults, type Symptom } from '../../../sim/protocol.ts';
import type { NewsTypes } from '../types.ts';

export function warnings({ world: { config } }: RunWithFaults<NewsTypes, unknown>): Symptom[] {
  if (!config.ignoresNodes) return [];
  const evidence = `\`nodes\` has no effect beside config.users: the run starts with ${counted(config.users.length, 'client')}.`;
  const conflict = { ignored: 'nodes', effective: 'config.users' };
  return [{ subject: 'nodes', evidence, remedy: 'Remove one of the two.', conflict }];
}
