/** A register that always answers 666, although only 0 was ever there. Its state never changes. */
import { defineMachine, defineSystem, linearizable, type ProtocolTypes, settings } from '../../../lib/protocol.ts';

interface LiarTypes extends ProtocolTypes {
  State: null;
  Operation: { readonly kind: 'read' };
  Outcome: { readonly kind: 'value'; readonly value: number };
}

const node = defineMachine<LiarTypes>({
  start: () => null,
  onOperation(state, { id }, ctx) {
    ctx.complete(id, { kind: 'value', value: 666 });
    return state;
  },
});

export const liar = defineSystem<LiarTypes>({
  name: 'liar',
  roles: { node },
  operations: { read: { description: 'Read the value.', arguments: settings({}), make: () => ({ kind: 'read' }) } },
  properties: {
    linearizable: linearizable<number, LiarTypes['Operation'], LiarTypes['Outcome']>({
      initial: 0,
      step: (value, _operation, outcome) => (outcome === null || outcome.value === value ? value : null),
      key: String,
    }),
    'answers are 0': {
      description: 'A text says what is wrong.',
      check: (world) => (world.ended().some(({ outcome }) => outcome?.value !== 0) ? 'an answer was not 0' : null),
    },
  },
});
