/** The requests with a wrong result or none. The table of faults counts them, and the timelines show them. */
import type { Address, Kinded, OperationId } from '../contract/protocol-types.ts';
import type { OperationRecord } from '../contract/world.ts';
import type { UnservedRequest } from '../engine/environment/unserved.ts';
import { overdueAfterUs } from '../scenario/deadlines.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { type Result, resultOf, UNSERVED_RESULT } from './requests.ts';

export interface BadRequest {
  /** Null for an unserved request, which never became an operation. */
  readonly id: OperationId | null;
  /** The key of the operation in the system. */
  readonly operation: string;
  /** The process of its client; null if there was none. */
  readonly issuer: Address | null;
  readonly startUs: number;
  /** For a pending request: when it became overdue. */
  readonly endUs: number;
  readonly result: Result;
  readonly source: OperationRecord | UnservedRequest;
}

/** In the order of their ends. Those of the warm-up are among them. */
export function listBadRequests(simulation: Simulation): readonly BadRequest[] {
  const { observers, world } = simulation;
  const overdue = world.pending().filter((record) => resultOf(record, simulation).class === 'noResult');
  return [...observers.faultLog.badRequests, ...overdue]
    .map((source) => ('id' in source ? fromRecord(source, simulation) : fromUnserved(source)))
    .sort((a, b) => a.endUs - b.endUs);
}

function fromRecord(source: OperationRecord, simulation: Simulation): BadRequest {
  const { id, issuer, startUs } = source;
  const { kind: operation } = source.operation as Kinded;
  const endUs = source.endUs ?? startUs + overdueAfterUs(simulation.plan, operation);
  return { id, operation, issuer, startUs, endUs, result: resultOf(source, simulation), source };
}

function fromUnserved(source: UnservedRequest): BadRequest {
  const { operation, process: issuer, atUs } = source;
  return { id: null, operation, issuer, startUs: atUs, endUs: atUs, result: UNSERVED_RESULT, source };
}
