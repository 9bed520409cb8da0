import type { Address, Scene } from '../../../sim/protocol.ts';
import type { ServiceRow } from '../database/statements.ts';
import type { NewsWorld } from '../types.ts';

/** A process takes those for alive to which it would send its next request. */
export function listBeliefs(viewer: Address, world: NewsWorld): Scene['beliefs'] {
  const { state } = world.process(viewer);
  switch (state.role) {
    case 'client':
      return { alive: [state.agents[state.agent]] };
    case 'gateway':
      return { alive: [state.agents[state.agent], ...state.replicas] };
    case 'node':
      return { alive: [state.gateway, state.primary] };
    case 'agent': {
      const services: readonly ServiceRow[] = state.view?.commissions ?? [];
      const list = (isAlive: boolean) => services.flatMap(({ address, alive }) => (alive === isAlive ? address : []));
      return { alive: [state.primary, ...list(true)], dead: list(false) };
    }
    case 'database': {
      const { follower, misses } = state.replication;
      if (state.duty === 'standby') return { alive: [state.durable.configuration.primary] };
      if (state.duty === 'asking' || follower === null) return {};
      return misses === 0 ? { alive: [follower] } : { suspected: [follower] };
    }
    case 'arbiter':
      return { alive: state.configuration.inSync };
  }
}
