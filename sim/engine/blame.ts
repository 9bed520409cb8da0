/** Decides whether an error that ends a run is the fault of the system under test. */
import { rethrowEngineBug } from '../base/assert.ts';
import {
  type ContractViolation,
  ContractViolationError,
  errorText,
  ruleViolatedBy,
} from '../contract/contract-violation.ts';
import { ProgramError } from '../contract/hosting.ts';
import type { ProtocolTypes } from '../contract/protocol-types.ts';
import { SetupError } from '../contract/setup-error.ts';
import { systemFrames } from '../contract/stack-frames.ts';
import type { Engine } from './engine.ts';

/** @throws the error itself, if the system is not its cause. */
export function toContractViolation<P extends ProtocolTypes>(error: unknown, engine: Engine<P>): ContractViolation {
  const { rule, message, isMachine, systemStack } = blameSystem(error, engine);
  const { nowUs: timeUs, events: event, machines } = engine;
  return {
    rule,
    message,
    process: isMachine ? machines.context.self : null,
    input: isMachine ? machines.input : null,
    stack: systemStack,
    timeUs,
    event,
  };
}

function blameSystem<P extends ProtocolTypes>(error: unknown, { machines, plan }: Engine<P>): ContractViolationError {
  if (error instanceof ContractViolationError) return error;
  if (error instanceof SetupError || error instanceof ProgramError) throw error;
  const unrepaired = machines.context.inspector?.unrepaired;
  if (unrepaired) return new ContractViolationError('valid effects', unrepaired.message).at(unrepaired.frames);
  rethrowEngineBug(error);
  // A built-in system is not guarded, but a student may have edited it in a clone.
  if (!/(^|\()protocols\//.test(systemFrames(error)[0] ?? '')) throw error;
  const message = `${plan.system.name} threw: ${errorText(error)}`;
  return new ContractViolationError(ruleViolatedBy(error), message, false, error);
}
