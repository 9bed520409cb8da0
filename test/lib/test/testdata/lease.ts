/** A user's system with every kind of name, for the tests of types. */
import {
  defineMachine,
  defineOperations,
  defineSystem,
  drawn,
  settings,
  type TypesOf,
  withAddresses,
  z,
  zPeriod,
} from 'peerscope/protocol';

export const schemas = {
  settings: settings({ term: zPeriod.prefault('5s'), policy: z.enum(['fifo', 'newest']).default('fifo') }),
  variants: {
    fenced: { description: '', traits: { fences: true } },
    naive: { description: '', traits: { fences: false } },
  },
  configure: withAddresses({ keeper: 'one', holder: 'many' }),
  membership: {
    participants: { holder: settings({ mood: z.enum(['calm', 'greedy']).default('calm') }), keeper: settings({}) },
  },
  operations: defineOperations({
    acquire: {
      description: '',
      arguments: { slot: drawn(z.int(), ({ index }) => index(3)), mode: z.enum(['shared', 'alone']).default('alone') },
    },
    query: { description: '', plural: 'queries', arguments: { file: z.string().optional() } },
  }),
};

export interface LeaseTypes extends TypesOf<typeof schemas> {
  State: { readonly held: number };
  Outcome: { readonly kind: 'granted' };
}

export const machine = defineMachine<LeaseTypes>({ start: () => ({ held: 0 }) });

export const lease = defineSystem<LeaseTypes>()({
  ...schemas,
  name: 'lease',
  roles: { holder: machine, keeper: machine },
  judge: {
    verdicts: { granted: { good: true, description: '' }, denied: { good: false, description: '' } },
    verdict: (_judgeState, _atStart, { outcome }) => ({ verdict: outcome?.kind ?? 'denied' }),
  },
  properties: { 'one holder': { description: '', check: (world) => world.process(0).state.held < 2 } },
  metrics: { 'leases held': { unit: '', description: '', summary: ({ world }) => world.size } },
});
