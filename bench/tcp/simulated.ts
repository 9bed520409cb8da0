/** Plays a situation in the simulator. Process 0 is the client, and process 1 the server. */
import { z } from 'zod';
import { SECOND, Simulation, type System } from '../../sim/index.ts';
import { defineMachine, defineSystem, type ProtocolTypes, settings } from '../../sim/protocol.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/load.ts';
import { BITS_PER_SECOND, type Call, type Fault, type Result, type Situation } from './situations.ts';

interface Types extends ProtocolTypes {
  State: null;
  Message: { readonly kind: 'data'; readonly bytes: number; readonly replyBytes: number };
  Operation: { readonly kind: 'call' } & Call;
  Tag: number;
}

const peer = defineMachine<Types>({
  start: () => null,
  onOperation(state, { id, operation: { requestBytes, replyBytes, timeoutS } }, ctx) {
    ctx.request(1, { kind: 'data', bytes: requestBytes, replyBytes }, id, timeoutS * SECOND);
    return state;
  },
  onRequest(state, { id, message }, ctx) {
    ctx.reply(id, { ...message, bytes: message.replyBytes });
    return state;
  },
  onReply(state, { tag }, ctx) {
    ctx.complete(tag, { kind: 'arrives' });
    return state;
  },
  onFailure(state, { tag, reason }, ctx) {
    ctx.complete(tag, { kind: reason });
    return state;
  },
});

export function playInSimulator({ calls, fault }: Situation): Result {
  const system = defineSystem<Types>({
    name: 'calls',
    roles: { peer },
    messages: { data: { purpose: 'calls', bytes: ({ bytes }) => bytes } },
    operations: {
      call: {
        description: 'Makes one of the calls.',
        arguments: settings({ index: z.int() }),
        make: ({ index }) => ({ kind: 'call', ...calls[index as number] }),
      },
    },
  });
  const text = JSON.stringify({
    system: 'calls',
    nodes: 2,
    duration: '1m',
    network: { latency: '100us', access: { up: `${BITS_PER_SECOND}bit/s` } },
    script: calls.map(({ atS }, index) => ({ at: `${atS}s`, call: { node: 0, index } })),
    faults: fault === undefined ? [] : [{ at: `${fault.atS}s`, ...toScenarioEntry(fault) }],
  });
  const loaded = loadScenario(text, { file: 'calls.json', systems: new Map([['calls', system as unknown as System]]) });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  const simulation = new Simulation(loaded.plan);
  simulation.run();
  const { outcome, startUs, endUs } = simulation.history[calls.length - 1];
  return { outcome: outcome?.kind ?? 'pending', seconds: ((endUs ?? Infinity) - startUs) / SECOND };
}

function toScenarioEntry(fault: Fault): object {
  const length = fault.forS === undefined ? undefined : `${fault.forS}s`;
  switch (fault.kind) {
    case 'cut':
    case 'cutFromServer':
      return { partition: { between: [1, 0], 'one-way': fault.kind === 'cutFromServer', for: length } };
    case 'crash':
    case 'crashHost':
      return { [fault.kind]: { nodes: 1, restart: length } };
    case 'halfBandwidth':
      return { degrade: { from: 0, to: 1, bandwidth: `${BITS_PER_SECOND / 2}bit/s`, for: length } };
    case 'lossToServer':
      return { degrade: { from: 0, to: 1, loss: fault.percent / 100, for: length } };
  }
}
