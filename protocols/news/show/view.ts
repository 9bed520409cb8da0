/** The view model: the processes, who serves which area, and the latest news. */
import type { Address, ProcessStatus, World } from '../../../sim/protocol.ts';
import type { NewsRow } from '../database/statements.ts';
import { get, has, keysOf, prefixOf, scan } from '../database/tables.ts';
import { type JudgeState, numberKey } from '../judge/state.ts';
import type { DatabaseState } from '../state.ts';
import type { NewsTypes } from '../types.ts';

export interface NewsView {
  readonly clients: readonly ClientView[];
  readonly agents: readonly AgentView[];
  readonly commissions: readonly ServiceView[];
  readonly databases: readonly DatabaseView[];
  readonly arbiter: PartView | null;
  /** Areas that no service serves. */
  readonly unserved: readonly string[];
  /** How many news there are, and how many operations published theirs more than once. */
  readonly news: number;
  readonly duplicated: number;
  /** The latest news first. */
  readonly headlines: readonly Headline[];
}

export interface PartView {
  readonly address: Address;
  readonly name: string;
  readonly status: ProcessStatus;
}

export interface ClientView extends PartView {
  /** The agent that it uses. */
  readonly agent: Address;
}

export interface AgentView extends PartView {
  /** By area: the service to which it sends clients, if the database names another one. */
  readonly differs: Readonly<Record<string, string>>;
}

export interface ServiceView extends PartView {
  /** Whether agents send clients there: the database says that it is alive. */
  readonly isOffered: boolean;
  readonly areas: readonly string[];
  readonly replicas: readonly ReplicaView[];
}

export interface ReplicaView extends PartView {
  /** Whether its gateway sends requests to it. */
  readonly isInRotation: boolean;
  /** Requests that wait for the replica, and for the database. */
  readonly queue: number;
  readonly atDatabase: number;
}

export interface DatabaseView extends PartView {
  readonly duty: DatabaseState['duty'];
  /** Transactions that wait. */
  readonly queue: number;
}

export interface Headline extends Pick<NewsRow, 'id' | 'area' | 'author' | 'text'> {
  /** What is wrong with it, in some words. */
  readonly flaw: string | null;
  /** Whether its flaw is that its operation has published it more than once. */
  readonly isDuplicate: boolean;
}

const MAX_HEADLINES = 60;

/** @param only the clients to read. Default: all. */
export function viewCluster(world: World<NewsTypes>, judgeState: JudgeState, only?: ReadonlySet<Address>): NewsView {
  const { tables } = judgeState;
  const clients: ClientView[] = [];
  const agents: AgentView[] = [];
  const databases: DatabaseView[] = [];
  const commissions: (ServiceView & { readonly replicas: ReplicaView[] })[] = [];
  let arbiter: PartView | null = null;
  for (let address = 0; address < world.size; address++) {
    if (only?.has(address) === false && world.process(address).role === 'client') continue;
    const { name, status, state } = world.process(address);
    const part = { address, name, status };
    if (status === 'gone') continue;
    switch (state.role) {
      case 'client':
        clients.push({ ...part, agent: state.agents[state.agent] });
        break;
      case 'agent': {
        const wrong = (status === 'up' ? (state.view?.assignments ?? []) : []).filter(
          ({ area, commission }) => has(tables.areas, area) && get(tables.assignments, area)?.commission !== commission,
        );
        agents.push({ ...part, differs: Object.fromEntries(wrong.map(({ area, commission }) => [area, commission])) });
        break;
      }
      case 'gateway': {
        const { commission } = state;
        const areas = scan(tables.assignments).filter((row) => row.commission === commission);
        const isOffered = get(tables.commissions, commission)?.alive ?? false;
        commissions.push({ ...part, isOffered, areas: areas.map(({ area }) => area), replicas: [] });
        break;
      }
      case 'node': {
        const gateway = world.process(state.gateway).state;
        const isInRotation = gateway.role === 'gateway' && gateway.replicas.includes(address);
        const replica = { ...part, isInRotation, queue: state.queue.length, atDatabase: state.atDatabase };
        commissions.find((one) => one.address === state.gateway)?.replicas.push(replica);
        break;
      }
      case 'database':
        databases.push({ ...part, duty: state.duty, queue: state.queue.length });
        break;
      case 'arbiter':
        arbiter = part;
    }
  }
  return {
    clients,
    agents,
    commissions,
    databases,
    arbiter,
    unserved: keysOf(tables.areas).filter((area) => !has(tables.assignments, area)),
    news: tables.news.size,
    duplicated: judgeState.duplicated.length,
    headlines: scan(tables.news)
      .sort((a, b) => b.id - a.id)
      .slice(0, MAX_HEADLINES)
      .map(({ id, area, author, text }) => ({
        id,
        area,
        author,
        text,
        flaw: describeAnomaly(id, area, judgeState),
        isDuplicate: has(tables.areas, area) && countCopies(id, judgeState) > 1,
      })),
  };
}

/** How often the operation that published this news has been executed. */
function countCopies(id: number, { publications, published }: JudgeState): number {
  const operation = get(publications, numberKey(id))?.operation ?? null;
  return operation === null ? 0 : (get(published, numberKey(operation))?.length ?? 0);
}

function describeAnomaly(id: number, area: string, judgeState: JudgeState): string | null {
  if (!has(judgeState.tables.areas, area)) return `${area} is deleted`;
  const copies = countCopies(id, judgeState);
  if (copies > 1) return copies === 2 ? 'published twice' : `published ${copies} times`;
  if (judgeState.anomalies['unread twice'] === undefined) return null;
  // The keys are areas with users.
  const reader = keysOf(judgeState.deliveries, prefixOf(area)).find((key) => {
    const readings = get(judgeState.deliveries, key)?.unread ?? [];
    return readings.filter(({ first, last }) => first <= id && id <= last).length > 1;
  });
  return reader === undefined ? null : `${reader.slice(prefixOf(area).length)} got it twice`;
}
