import { defineOperations, drawn, settings, withAddresses, z, zPeriod } from 'peerscope/protocol';

const key = drawn(z.int().min(0), ({ index }) => index(2));
const value = drawn(z.int(), ({ random }) => 1 + random.int(999));

export const schemas = {
  settings: settings({
    length: z.int().min(1).default(3).describe('The number of servers in the chain. The others are spares.'),
    beat: zPeriod.prefault('500ms').describe('Time between two heartbeats of a server.'),
    suspect: zPeriod.prefault('1500ms').describe('The master removes a server that was silent for this long.'),
    retry: zPeriod.prefault('500ms').describe('Time between two attempts of a client.'),
    tries: z.int().min(1).default(4).describe('The attempts of a client before it reports a timeout.'),
  }),
  variants: {
    leased: { description: 'The tail serves reads only while it has a lease.', traits: { leases: true } },
    paper: { description: 'No leases: the paper assumes that a silent server has crashed.', traits: { leases: false } },
  },
  configure: withAddresses({ master: 'one', server: 'many', client: 'many' }),
  operations: defineOperations({
    read: { description: 'Read a key at the tail.', arguments: { key } },
    write: { description: 'Write a key at the head.', arguments: { key, value } },
  }),
};
