/** What registrations and health checks change: the indexes, and the supernode of a node. */
import type { ProcessView, StateChange, StateChangeContext } from '../../../sim/protocol.ts';
import { describeRegistryChange } from '../../common/index-table.ts';
import { nameOf } from '../../common/world.ts';
import { homeOf } from '../node-registration.ts';
import type { SupernodeTypes } from '../types.ts';

export function describeChange(
  before: SupernodeTypes['State'],
  { state }: ProcessView<SupernodeTypes>,
  { world }: StateChangeContext<SupernodeTypes>,
): StateChange {
  if (state.role === 'supernode' && before.role === 'supernode') return { does: describeRegistryChange(before, state) };
  const hasMoved = state.role === 'node' && before.role === 'node' && homeOf(state) !== homeOf(before);
  return { does: hasMoved ? [`fails over to ${nameOf(homeOf(state), world)}`] : [] };
}
