import { ContractViolationError } from '../contract/contract-violation.ts';
import { findProperty } from '../contract/progress.ts';
import type { Property } from '../contract/property.ts';
import type { ProtocolTypes } from '../contract/protocol-types.ts';
import type { Plan } from './plan.ts';

/**
 * A property as this plan checks it. One that only has to hold by a deadline may read what does not
 * exist yet, such as the successor of a peer that is still joining. An exception then means "not true
 * yet", and its message explains a missed deadline.
 */
export function findPlannedProperty<P extends ProtocolTypes>(plan: Plan<P>, name: string): Property<P> | undefined {
  const property = findProperty(plan.system, name);
  const own = plan.expect.filter(({ subject }) => subject.name === name);
  const isLiveness = own.length > 0 && own.every(({ requirement }) => 'withinUs' in requirement);
  if (property === undefined || !isLiveness || plan.isTested) return property;
  const { check, checkFully } = property;
  return { ...property, check: tolerate(check), ...(checkFully && { checkFully: tolerate(checkFully) }) };
}

function tolerate<P extends ProtocolTypes>(check: Property<P>['check']): Property<P>['check'] {
  return (world, judgeState) => {
    try {
      return check(world, judgeState);
    } catch (error) {
      if (!(error instanceof ContractViolationError) || error.rule !== 'no exception') throw error;
      return { message: error.text, processes: [], kind: 'exception' };
    }
  };
}
