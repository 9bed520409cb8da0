import type { Variant } from '../../../sim/protocol.ts';

/** How the variants differ. Machines ask for traits, never for the variant's name. */
const DESCRIBED = {
  /**
   * A client that gets no response from a service asks the agent for another one, and the agent
   * checks the first one at once. Without this (flaw 1, the dead node) clients use a dead service
   * until the next health check, and longer.
   */
  goesBackToAgent: false,
  /**
   * A request has a key. If the database gets a key again, it repeats its earlier result. Without
   * this (flaw 2, the double publication) a request that timed out may be executed twice.
   */
  idempotencyKeys: false,
  /**
   * An assignment is a compare-and-set in the database, and agents ask the database for every
   * response. Without this (flaw 3, the lost update) two agents may assign one area to different
   * services, and the last one wins.
   */
  comparesAndSets: false,
  /**
   * Unread news are read and marked in one transaction. Without this (flaw 4, the reading in two
   * steps) there are two: two readings at the same time may deliver the same news, and a crash
   * after the second transaction loses them.
   */
  marksWhileReading: false,
  /**
   * The database enforces foreign keys, and deletes an area with all its news in one transaction.
   * Without this (flaw 5, the orphaned news) news may be inserted into an area that was deleted
   * after the check.
   */
  foreignKeys: false,
  /**
   * Clients and gateways change to another agent if theirs does not respond (flaw 6, no fail-over).
   */
  triesOtherAgents: false,
  /**
   * The standby (setting `standby`) takes over when the database fails. Without this (flaw 6, no
   * fail-over) it only keeps a copy.
   */
  promotesStandby: false,
  /**
   * Replicas and the database reject requests that have waited too long. Without this (flaw 7, the
   * retry storm) they execute abandoned requests, whose retries keep the queues full for ever.
   */
  shedsLoad: false,
  /** Clients retry with exponential backoff and jitter, and gateways have a retry budget (flaw 7). */
  backsOff: false,
  /**
   * A service tells its caller that it still works on a request. Without this a read times out
   * while its result crosses a slow link behind the gateway.
   */
  reportsProgress: false,
  /**
   * News stays unread unless the client has received it. Without this (flaw 4) a client that gives
   * up or crashes loses the news. It needs `marksWhileReading` and `idempotencyKeys`.
   */
  acknowledgesReads: false,
};

export type NewsTraits = Readonly<typeof DESCRIBED>;

export const VARIANTS = {
  described: {
    description:
      'As described, with design flaws such as dead nodes, duplicate publications, lost updates, non-atomic reads, orphaned news, no failover, retry storms.',
    traits: DESCRIBED,
  },
  hardened: {
    description:
      'Clients fail over to other agents and services, requests have idempotency keys, the database decides assignments, servers shed load, and a standby can take over.',
    traits: {
      goesBackToAgent: true,
      idempotencyKeys: true,
      comparesAndSets: true,
      marksWhileReading: true,
      foreignKeys: true,
      triesOtherAgents: true,
      promotesStandby: true,
      shedsLoad: true,
      backsOff: true,
      reportsProgress: true,
      acknowledgesReads: true,
    } satisfies NewsTraits,
    fitsTimeouts: true,
  },
} satisfies Record<string, Variant>;

/** What the system does if a trait is true, for a comparison of variants. */
export const TRAIT_TEXTS: Readonly<Record<keyof NewsTraits, string>> = {
  goesBackToAgent: 'clients fail over to another service',
  idempotencyKeys: 'requests have idempotency keys',
  comparesAndSets: 'areas are assigned by compare-and-set',
  marksWhileReading: 'news is read and marked in one transaction',
  foreignKeys: 'the database enforces foreign keys',
  triesOtherAgents: 'clients fail over to another agent',
  promotesStandby: 'a standby database can take over',
  shedsLoad: 'servers shed load',
  backsOff: 'retries back off',
  reportsProgress: 'services report their progress',
  acknowledgesReads: 'news stays unread until it is acknowledged',
};
