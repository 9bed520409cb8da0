import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { SnapshotOf } from '../part.ts';
import type { ProcessTable } from '../processes/process-record.ts';
import type { Connection } from './connection.ts';

/**
 * The connections that are not closed, by id. An id consists of a slot in a table and how often the
 * slot was used, so a lookup is one array access, and an old id finds nothing. Each process has a
 * list of the connections that it opened, and one of the connections that it accepted. So the end of
 * a process does not search the whole table.
 */
export class ConnectionTable {
  private readonly table: ProcessTable<ProtocolTypes>;
  private slots: (Connection | null)[] = [];
  private uses: number[] = [];
  private free: number[] = [];

  constructor(table: ProcessTable<ProtocolTypes>) {
    this.table = table;
  }

  /** The id for the next call of `add`. */
  reserveId(): number {
    const slot = this.free.pop() ?? this.slots.push(null) - 1;
    const use = (this.uses[slot] ?? 0) + 1;
    this.uses[slot] = use;
    return use * SLOTS + slot;
  }

  add(connection: Connection): void {
    const { firstOpened } = this.table;
    const { from: client } = connection;
    const slot = slotOf(connection.id);
    connection.nextOwn = firstOpened[client];
    if (firstOpened[client] >= 0) this.at(firstOpened[client]).previousOwn = slot;
    firstOpened[client] = slot;
    this.slots[slot] = connection;
  }

  /** The server's current incarnation accepts the connection. */
  accept(connection: Connection): void {
    const { to: server } = connection;
    const { firstAccepted, incarnations } = this.table;
    const slot = slotOf(connection.id);
    // An earlier incarnation may have accepted it, and died before the client learned that.
    if (connection.acceptedBy > 0) this.unlinkAccepted(connection);
    connection.previousAccepted = -1;
    connection.acceptedBy = incarnations[server];
    connection.nextAccepted = firstAccepted[server];
    if (firstAccepted[server] >= 0) this.at(firstAccepted[server]).previousAccepted = slot;
    firstAccepted[server] = slot;
  }

  /** The connection with that id, or null. */
  get(id: number): Connection | null {
    const found = this.slots[slotOf(id)];
    return found !== undefined && found !== null && found.id === id ? found : null;
  }

  remove(connection: Connection): void {
    const { firstOpened } = this.table;
    const { from: client } = connection;
    const slot = slotOf(connection.id);
    const { nextOwn, previousOwn } = connection;
    if (nextOwn >= 0) this.at(nextOwn).previousOwn = previousOwn;
    if (previousOwn >= 0) this.at(previousOwn).nextOwn = nextOwn;
    else firstOpened[client] = nextOwn;
    if (connection.acceptedBy > 0) this.unlinkAccepted(connection);
    this.slots[slot] = null;
    this.free.push(slot);
  }

  private unlinkAccepted(connection: Connection): void {
    const { firstAccepted } = this.table;
    const { to: server } = connection;
    const { nextAccepted, previousAccepted } = connection;
    if (nextAccepted >= 0) this.at(nextAccepted).previousAccepted = previousAccepted;
    if (previousAccepted >= 0) this.at(previousAccepted).nextAccepted = nextAccepted;
    else firstAccepted[server] = nextAccepted;
  }

  /** Newest first. */
  openedBy(client: Address): Connection[] {
    const { firstOpened } = this.table;
    const own: Connection[] = [];
    for (let slot = firstOpened[client]; slot >= 0; slot = this.at(slot).nextOwn) own.push(this.at(slot));
    return own;
  }

  /** By any incarnation, newest first. */
  acceptedBy(server: Address): Connection[] {
    const { firstAccepted } = this.table;
    const accepted: Connection[] = [];
    for (let slot = firstAccepted[server]; slot >= 0; slot = this.at(slot).nextAccepted) accepted.push(this.at(slot));
    return accepted;
  }

  private at(slot: number): Connection {
    return this.slots[slot] as Connection;
  }

  all(): Connection[] {
    return this.slots.filter((connection) => connection !== null);
  }

  snapshot() {
    return {
      slots: this.slots.map((connection) => connection?.copy() ?? null),
      uses: this.uses.slice(),
      free: this.free.slice(),
      firstOpened: this.table.firstOpened.slice(),
      firstAccepted: this.table.firstAccepted.slice(),
    };
  }

  restore(state: SnapshotOf<ConnectionTable>): void {
    this.slots = state.slots.map((connection) => connection?.copy() ?? null);
    this.uses = state.uses.slice();
    this.free = state.free.slice();
    this.table.firstOpened.set(state.firstOpened);
    this.table.firstAccepted.set(state.firstAccepted);
  }
}

/** 16 million connections; the rest of a safe integer counts uses. */
const SLOTS = 0x100_0000;

/** The lowest bits of the id. A division would be five times slower. */
function slotOf(id: number): number {
  return id & (SLOTS - 1);
}
