import { markTested } from '../../sim/contract/strictness.ts';

/** The last step of defining each of the five systems. A run can then tell apart what a user adds to it. */
export function markBuiltIn<System extends { readonly properties: Readonly<Record<string, object>> }>(
  system: System,
): System {
  const marked = Object.entries(system.properties).map(([name, each]) => [name, { ...each, origin: 'built-in' }]);
  return markTested({ ...system, properties: Object.fromEntries(marked) });
}
