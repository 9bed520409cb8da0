/** Endpoints (`host:port`), which say on which host a participant runs. */
import { z } from 'zod';
import { type Participant, SetupError } from '../../sim/protocol.ts';

export const zEndpoint = z
  .string()
  .regex(/^[^\s:]+:\d{1,5}$/, { error: 'expected an address with its port, such as 10.0.0.1:5000' });

/** The host in `10.0.0.1:5000`; null without an address. */
export function parseHost(address: string | null | undefined): string | null {
  return address?.slice(0, address.indexOf(':')) ?? null;
}

/** @throws SetupError if two participants have the same `address`. */
export function checkAddresses(
  participants: readonly Participant[],
  text = (address: unknown, owner: string) => `${owner} has the same address: ${address}`,
): void {
  const owners = new Map<unknown, string>();
  for (const participant of participants) {
    const { address } = participant.settings;
    const owner = owners.get(address);
    if (owner !== undefined) throw new SetupError(text(address, owner), participant, 'address');
    if (address !== undefined) owners.set(address, participant.name);
  }
}
