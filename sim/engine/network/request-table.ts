import type { Address, Kinded, ProtocolTypes, RequestId } from '../../contract/protocol-types.ts';
import type { ScheduledEvent } from '../event-queue.ts';
import type { SnapshotOf } from '../part.ts';
import type { ProcessTable } from '../processes/process-record.ts';

/** A request that still waits for an answer. */
export class PendingRequest {
  readonly id: RequestId;
  readonly from: Address;
  readonly to: Address;
  readonly message: Kinded;
  readonly tag: unknown;
  /** Null after the timeout. */
  timeout: ScheduledEvent | null = null;
  /** Whether the message was sent; before that, it waits for the connection. */
  sent = false;
  /** The receiver's incarnation that accepted the connection (over UDP: the packet); 0 for none. */
  acceptedBy = 0;
  answered = false;
  // Neighbours in the requester's list and in the receiver's list of accepted requests; −1 for
  // none.
  nextOwn = -1;
  previousOwn = -1;
  nextAccepted = -1;
  previousAccepted = -1;

  constructor(id: RequestId, from: Address, to: Address, message: Kinded, tag: unknown) {
    this.id = id;
    this.from = from;
    this.to = to;
    this.message = message;
    this.tag = tag;
  }

  copy(): PendingRequest {
    return Object.assign(new PendingRequest(this.id, this.from, this.to, this.message, this.tag), this);
  }
}

/**
 * The pending requests, by id. An id consists of a slot in a table and how often the slot was used,
 * so a lookup is one array access, and an old id finds nothing. Each process has a list of the
 * requests that it sent and of those that it accepted. So the end of a process does not search all
 * requests.
 */
export class RequestTable {
  private readonly table: ProcessTable<ProtocolTypes>;
  private slots: (PendingRequest | null)[] = [];
  private uses: number[] = [];
  private free: number[] = [];

  constructor(table: ProcessTable<ProtocolTypes>) {
    this.table = table;
  }

  open(requester: Address, to: Address, message: Kinded, tag: unknown): PendingRequest {
    const { firstRequest } = this.table;
    const slot = this.free.pop() ?? this.slots.push(null) - 1;
    const use = (this.uses[slot] ?? 0) + 1;
    this.uses[slot] = use;
    const request = new PendingRequest(use * SLOTS + slot, requester, to, message, tag);
    request.nextOwn = firstRequest[requester];
    if (firstRequest[requester] >= 0) this.at(firstRequest[requester]).previousOwn = slot;
    firstRequest[requester] = slot;
    this.slots[slot] = request;
    return request;
  }

  /** The receiver's current incarnation accepts the request. */
  accept(request: PendingRequest, receiver: Address): void {
    const { firstAccepted, incarnations } = this.table;
    const slot = slotOf(request.id);
    request.acceptedBy = incarnations[receiver];
    request.nextAccepted = firstAccepted[receiver];
    if (firstAccepted[receiver] >= 0) this.at(firstAccepted[receiver]).previousAccepted = slot;
    firstAccepted[receiver] = slot;
  }

  /** The pending request with that id, or null. */
  get(id: RequestId): PendingRequest | null {
    const found = this.slots[slotOf(id)];
    return found !== undefined && found !== null && found.id === id ? found : null;
  }

  /** Removes a request that no longer waits. */
  close(request: PendingRequest): void {
    const { firstRequest } = this.table;
    const { from: requester } = request;
    const slot = slotOf(request.id);
    const { nextOwn, previousOwn } = request;
    if (nextOwn >= 0) this.at(nextOwn).previousOwn = previousOwn;
    if (previousOwn >= 0) this.at(previousOwn).nextOwn = nextOwn;
    else firstRequest[requester] = nextOwn;
    if (request.acceptedBy > 0) this.unlinkAccepted(request);
    this.slots[slot] = null;
    this.free.push(slot);
  }

  /** Removes it from the receiver's accepted requests. */
  private unlinkAccepted(request: PendingRequest): void {
    const { firstAccepted } = this.table;
    const { to: receiver } = request;
    const { nextAccepted, previousAccepted } = request;
    if (nextAccepted >= 0) this.at(nextAccepted).previousAccepted = previousAccepted;
    if (previousAccepted >= 0) this.at(previousAccepted).nextAccepted = nextAccepted;
    else if (firstAccepted[receiver] === slotOf(request.id)) firstAccepted[receiver] = nextAccepted;
  }

  /** The pending requests of this process, newest first. */
  of(requester: Address): PendingRequest[] {
    const { firstRequest } = this.table;
    const own: PendingRequest[] = [];
    for (let slot = firstRequest[requester]; slot >= 0; slot = this.at(slot).nextOwn) own.push(this.at(slot));
    return own;
  }

  /** Removes and returns the pending requests that this process accepted, newest first. */
  takeAccepted(receiver: Address): PendingRequest[] {
    const { firstAccepted } = this.table;
    const accepted: PendingRequest[] = [];
    for (let slot = firstAccepted[receiver]; slot >= 0; ) {
      const request = this.at(slot);
      accepted.push(request);
      slot = request.nextAccepted;
      request.nextAccepted = -1;
      request.previousAccepted = -1;
    }
    firstAccepted[receiver] = -1;
    return accepted;
  }

  private at(slot: number): PendingRequest {
    return this.slots[slot] as PendingRequest;
  }

  /** How many still wait for their connection. Slow: not for each event. */
  countUnsent(): number {
    return this.slots.filter((request) => request?.sent === false).length;
  }

  snapshot() {
    return {
      slots: this.slots.map((request) => request?.copy() ?? null),
      uses: this.uses.slice(),
      free: this.free.slice(),
      firstRequest: this.table.firstRequest.slice(),
      firstAccepted: this.table.firstAccepted.slice(),
    };
  }

  restore(state: SnapshotOf<RequestTable>): void {
    this.slots = state.slots.map((request) => request?.copy() ?? null);
    this.uses = state.uses.slice();
    this.free = state.free.slice();
    this.table.firstRequest.set(state.firstRequest);
    this.table.firstAccepted.set(state.firstAccepted);
  }
}

/** 16 million pending requests; the rest of a safe integer counts uses. */
const SLOTS = 0x100_0000;

/** The lowest bits of the id. A division would be five times slower. */
function slotOf(id: RequestId): number {
  return id & (SLOTS - 1);
}
