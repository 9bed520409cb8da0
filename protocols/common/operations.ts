/** Helpers that declare the operations of clients. */
import type { ZodObject, z } from 'zod';
import {
  type OperationDraw,
  type OperationSpec,
  type ProcessView,
  type ProtocolTypes,
  settings,
} from '../../sim/protocol.ts';

type Issuers<P extends ProtocolTypes, J> = Pick<OperationSpec<P, J>, 'issuable' | 'users' | 'isCandidate'>;

interface OperationParts<P extends ProtocolTypes, J, Arguments extends ZodObject>
  extends Omit<OperationSpec<P, J>, 'arguments' | 'make'> {
  /** Default: none. */
  readonly arguments?: Arguments;
  make(args: z.output<Arguments>, draw: OperationDraw<P, J>): P['Operation'] | null;
}

/**
 * Declares operations that clients can issue at these processes. `make` gets its arguments with
 * their types.
 */
export function operationsAt<P extends ProtocolTypes, J>(who: Issuers<P, J> = {}) {
  return <Arguments extends ZodObject>(parts: OperationParts<P, J, Arguments>): OperationSpec<P, J> => ({
    ...who,
    ...parts,
    arguments: parts.arguments ?? settings({}),
    make: (args, draw) => parts.make(parts.arguments?.parse(args) as z.output<Arguments>, draw),
  });
}

/** Clients issue the operations at a role, whether or not any of its processes is running. */
export function operationsAtRole<P extends ProtocolTypes, J>(role: string) {
  const hasRole = (process: ProcessView<P>) => process.role === role;
  return operationsAt<P, J>({ issuable: hasRole, users: hasRole });
}
