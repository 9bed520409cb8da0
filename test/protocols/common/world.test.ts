import { describe, expect, test } from 'vitest';
import { addIncident, NO_INCIDENTS } from '../../../protocols/common/incidents.ts';
import { stoppedText } from '../../../protocols/common/texts.ts';
import {
  allAddresses,
  firstViolation,
  liveIn,
  liveProcesses,
  nameOf,
  processesWithRole,
  violationListing,
} from '../../../protocols/common/world.ts';
import { byAddress, type ProtocolTypes, type World } from '../../../sim/protocol.ts';

interface Types extends ProtocolTypes {
  State: { readonly role: 'hub' } | { readonly role: 'peer' };
}

/** At 9s: a hub and four peers. `eva` stopped at 4s. */
const ALL = ['hub', 'ana', 'ben', 'eva', 'tom'].map((name, address) => {
  const role = address === 0 ? 'hub' : 'peer';
  return { address, name, role, state: { role }, stoppedAtUs: name === 'eva' ? 4_000_000 : null };
});
const world = {
  nowUs: 9_000_000,
  size: 5,
  process: (address: number) => ALL[address],
  alive: (address: number) => address !== 3,
} as unknown as World<Types>;

describe('the world', () => {
  test('has processes by role, live or not', () => {
    expect(allAddresses(world)).toEqual([0, 1, 2, 3, 4]);
    expect(liveProcesses(world).map(({ name }) => name)).toEqual(['hub', 'ana', 'ben', 'tom']);
    expect(processesWithRole(world, 'peer').map(({ name }) => name)).toEqual(['ana', 'ben', 'eva', 'tom']);
    expect(liveIn(world, 'peer', 0, 4)).toEqual([
      [1, { role: 'peer' }],
      [2, { role: 'peer' }],
    ]);
  });

  test('has names, also for an address that no process has', () => {
    expect([nameOf(4, world), nameOf(5, world)]).toEqual(['tom', byAddress(5)]);
    expect([stoppedText(3, world), stoppedText(1, world)]).toEqual([
      'eva stopped 5s before',
      'ana stopped just before',
    ]);
  });

  test('has violations that list processes, or count incidents', () => {
    expect([violationListing('late', [], world), violationListing('late', [1, 2], world)]).toEqual([
      null,
      { message: 'late: ana, ben', processes: [1, 2] },
    ]);
    const once = addIncident(NO_INCIDENTS, 'first');
    expect([NO_INCIDENTS, once, addIncident(once, 'second')].map(firstViolation)).toEqual([
      null,
      { message: 'first', processes: [] },
      { message: 'first (2 such cases, this is the first)', processes: [] },
    ]);
  });
});
