/**
 * Replicas of a counter. Peer 0 sends each new value once, after `delay`, and the last one to arrive
 * wins: loss and reordering leave a replica stale until the next write. `echo` gets the verdict that it asks for.
 */
import {
  convergence,
  defineMachine,
  defineOperations,
  defineSystem,
  settings,
  z,
  zDuration,
} from '../../../lib/protocol.ts';

const peer = defineMachine({
  start: () => ({ value: 0 }),
  onOperation(state, { id, operation }, ctx) {
    ctx.complete(id, { kind: operation.reply ?? 'correct' });
    if (operation.kind === 'echo') return state;
    const value = state.value + 1;
    ctx.setTimer({ kind: 'send', value }, ctx.config.delay, value);
    return { value };
  },
  onTimer(state, { timer: { value } }, ctx) {
    for (let to = 1; to < ctx.config.nodes; to++) ctx.send(to, { kind: 'value', value });
    return state;
  },
  onDatagram: (_state, { message: { value } }) => ({ value }),
});

export const copies = defineSystem({
  name: 'copies',
  settings: settings({ delay: zDuration.prefault(0).describe('The time until a value is sent.') }),
  roles: { peer },
  operations: defineOperations({
    write: { description: 'Increments the counter.', arguments: {}, issuable: ({ address }) => address === 0 },
    echo: { description: 'Returns the reply.', arguments: { reply: z.string().default('correct') } },
  }),
  judge: {
    verdict: (_now, _atStart, { outcome }) => ({ verdict: outcome.kind }),
    verdicts: {
      correct: { good: true, description: 'A correct result.' },
      wrong: { good: false, description: 'A wrong result.' },
      failed: { good: false, noResult: true, description: 'No result.' },
    },
  },
  properties: { converged: convergence('All have the same value.', ({ state }) => state.value) },
});
