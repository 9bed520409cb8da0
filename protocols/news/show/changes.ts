/** What health checks and failover change: the routes, the replicas in use, and the primary. */
import type { ProcessView, StateChange, StateChangeContext } from '../../../sim/protocol.ts';
import { describeDifference } from '../../common/difference.ts';
import { nameOf } from '../../common/world.ts';
import type { AssignmentRow, ServiceRow } from '../database/statements.ts';
import { scan } from '../database/tables.ts';
import type { AgentState, DatabaseState } from '../state.ts';
import type { NewsTypes } from '../types.ts';

const DUTIES = { primary: 'becomes the primary', standby: 'becomes the standby', asking: 'looks for the primary' };

export function describeChange(
  before: NewsTypes['State'],
  { state }: ProcessView<NewsTypes>,
  { world }: StateChangeContext<NewsTypes>,
): StateChange {
  if (state.role === 'database' && before.role === 'database') return describeDatabase(before, state);
  if (state.role === 'agent' && before.role === 'agent') return { does: describeAgent(before, state) };
  if (state.role === 'gateway' && before.role === 'gateway') {
    const [old, now] = [before, state].map(({ replicas }) => replicas.map((replica) => nameOf(replica, world)));
    return {
      does: describeDifference(old, now, {
        added: (names) => `adds the replica ${names}`,
        removed: (names) => `drops the replica ${names}`,
      }),
    };
  }
  if (state.role !== 'arbiter' || before.role !== 'arbiter') return { does: [] };
  const { primary } = state.configuration;
  return { does: primary === before.configuration.primary ? [] : [`makes ${nameOf(primary, world)} the primary`] };
}

function describeAgent(before: AgentState, state: AgentState): readonly string[] {
  return [
    ...describeHealth(before.view?.commissions ?? [], state.view?.commissions ?? []),
    ...describeRoutes('routes', before.view?.assignments ?? [], state.view?.assignments ?? []),
  ];
}

function describeDatabase(before: DatabaseState, state: DatabaseState): StateChange {
  if (state.duty !== before.duty) return { does: [DUTIES[state.duty]] };
  if (state.duty !== 'primary') return { does: [] };
  const does = [
    ...describeHealth(scan(before.tables.commissions), scan(state.tables.commissions)),
    ...describeRoutes('assigns', scan(before.tables.assignments), scan(state.tables.assignments)),
  ];
  return { does, label: 'transaction' };
}

function describeHealth(before: readonly ServiceRow[], after: readonly ServiceRow[]) {
  const [old, now] = [before, after].map((rows) => rows.flatMap(({ name, alive }) => (alive ? [] : name)));
  return describeDifference(old, now, {
    added: (names) => `marks ${names} down`,
    removed: (names) => `marks ${names} up`,
  });
}

function describeRoutes(verb: string, before: readonly AssignmentRow[], after: readonly AssignmentRow[]) {
  const [old, now] = [before, after].map((rows) => rows.map(({ area, commission }) => `${area} to ${commission}`));
  const added = now.filter((route) => !old.includes(route));
  return added.length === 0 ? [] : [`${verb} ${added.join(', ')}`];
}
