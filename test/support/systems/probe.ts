/** A system that only sends what a script says, with any transport of state machines. */
import { defineMachine, defineSystem, settings, z } from '../../../lib/protocol.ts';
import { simulate } from '../../../lib/test.ts';

const number = (value: number) => z.int().default(value).describe('A number.');
const fields = {
  to: number(0),
  bytes: number(100),
  replyBytes: number(100),
  waitMs: number(0),
  timeoutMs: number(2e6),
};

export function defineOperations(...kinds: string[]) {
  const define = (kind: string) => ({
    description: kind,
    arguments: settings(fields),
    make: (args) => ({ kind, ...args }),
  });
  return Object.fromEntries(kinds.map((kind) => [kind, define(kind)]));
}

const peer = defineMachine({
  start: () => ({ received: 0, end: null }),
  onOperation(state, { id, operation: { kind, to, timeoutMs, ...fields } }, ctx) {
    const message = { kind: 'data', ...fields };
    ctx.complete(id, { kind: 'done' });
    if (kind === 'rpc') ctx.request(to, message, null, timeoutMs * 1000, 'idle');
    else if (kind === 'disconnect') ctx.disconnect(to);
    else ctx.send(to, message, kind);
    return state;
  },
  onRequest(state, { id, message }, ctx) {
    ctx.setTimer({ kind: 'reply', id, bytes: message.replyBytes }, message.waitMs * 1000, state.received);
    return { ...state, received: state.received + 1 };
  },
  onTimer(state, { timer: { id, bytes } }, ctx) {
    ctx.reply(id, { kind: 'data', bytes });
    return state;
  },
  onDatagram: (state) => ({ ...state, received: state.received + 1 }),
  onReply: (state) => state,
  onDisconnect: (state, { reason }) => ({ ...state, end: reason }),
  onFailure: (state, { reason }) => ({ ...state, end: reason }),
});

export const PROBE = {
  name: 'probe',
  roles: { peer },
  operations: defineOperations('datagram', 'rpc', 'ordered', 'disconnect'),
  messages: { data: { purpose: 'test', bytes: ({ bytes }) => bytes } },
};
export const probe = defineSystem(PROBE);

/** The inputs of all processes of any system, in order. */
export function listInputs(system, scenario: object) {
  const inputs = [];
  const watch = (machine) => ({
    ...machine,
    handle(state, input, ctx) {
      inputs.push({ address: ctx.self, us: ctx.nowUs, input });
      return machine.handle(state, input, ctx);
    },
  });
  const roles = Object.entries(system.roles).map(([name, role]) => [name, { ...role, machine: watch(role.machine) }]);
  const { simulation } = simulate({ ...system, roles: Object.fromEntries(roles) }, { ...scenario, strict: false });
  simulation.run();
  if (simulation.contractViolation !== null) throw new Error(simulation.contractViolation.message);
  return inputs;
}
