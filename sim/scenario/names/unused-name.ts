import type { Address } from '../../contract/protocol-types.ts';

/** The default name of a process, `peer-7`, or the next free one if the scenario has taken it. */
export function unusedName(role: string, address: Address, others: { named(name: string): unknown }): string {
  let number = address;
  while (others.named(`${role}-${number}`) !== undefined) number++;
  return `${role}-${number}`;
}
