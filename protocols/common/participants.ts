/** Helpers for the `participants:` of a scenario. */
import { z } from 'zod';
import { type Participant, SetupError } from '../../sim/protocol.ts';
import { checkAddresses } from './endpoints.ts';

/** The files of a participant: their names, or a number of files to draw. */
export const zFiles = z.union([z.int().min(0).max(10_000), z.array(z.string().min(1))], {
  error: 'expected names of files, such as [tarea.txt], or a number of files to draw',
});

/** A host and a port. */
export const zAddress = z
  .string()
  .regex(/^[\w.-]+:\d{1,5}$/, 'expected a host and a port, such as host-2:8000')
  .optional();

/**
 * The host of a participant: the host of its address, or the one that the scenario names; null if
 * it says neither.
 * @throws SetupError if they contradict each other.
 */
export function resolveHost(participant: Participant): string | null {
  const address = participant.settings.address as string | undefined;
  const host = address?.split(':')[0] ?? participant.host;
  if (participant.host === null || participant.host === host) return host;
  throw new SetupError(`${address} is not on its host, ${participant.host}`, participant, 'address');
}

/** @throws SetupError for an address that is not on its host, or that two participants have. */
export function checkHosts(participants: readonly Participant[]): void {
  for (const participant of participants) resolveHost(participant);
  checkAddresses(participants, (address, owner) => `${address} is the address of ${owner}`);
}

/** The files that participants have by name. */
export function filesNamedBy(participants: readonly Participant[]): readonly string[] {
  return participants.flatMap(({ settings: { files } }) => (Array.isArray(files) ? (files as readonly string[]) : []));
}

export function filterByRole(participants: readonly Participant[], role: string): readonly Participant[] {
  return participants.filter((participant) => participant.role === role);
}

/**
 * The index of the process that a participant names under a key (`via: superpeer-2`).
 * @throws SetupError at that key if there is none.
 */
export function findReferencedIndex(participant: Participant, key: string, names: readonly string[]): number {
  const wanted = String(participant.settings[key]);
  const index = names.indexOf(wanted);
  if (index >= 0) return index;
  throw new SetupError(`there is no "${wanted}"; expected one of: ${names.join(', ')}`, participant, key);
}
