import { defineMachine, defineSystem, linearizable, settings, z } from '../../../lib/protocol.ts';

/** A register that responds after 10 ms, and applies a write after `lagMs`. Writes and reads alternate. */
export const laggingStore = defineSystem({
  name: 'lagging-store',
  settings: settings({ lagMs: z.int().default(0) }),
  roles: {
    node: defineMachine({
      start: () => ({ value: 0, operations: 0 }),
      onOperation({ value, operations }, { id, operation }, ctx) {
        if (operation.value !== null) ctx.setTimer(operation, ctx.config.lagMs * 1_000, id);
        ctx.setTimer({ kind: 'respond', id, value }, 10_000, id);
        return { value, operations: operations + 1 };
      },
      onTimer(state, { timer: { kind, id, value } }, ctx) {
        if (kind === 'access') return { ...state, value };
        ctx.complete(id, { kind: 'value', value });
        return state;
      },
    }),
  },
  operations: {
    access: {
      description: 'Writes its value, or reads if that is null.',
      arguments: settings({}),
      make(_given, { world }) {
        const { operations } = world.process(0).state;
        return { kind: 'access', value: operations % 2 === 0 ? operations + 1 : null };
      },
    },
  },
  properties: {
    linearizable: linearizable({
      initial: 0,
      key: String,
      step: (value, operation, outcome) => operation.value ?? (outcome?.value === value ? value : null),
    }),
  },
});
