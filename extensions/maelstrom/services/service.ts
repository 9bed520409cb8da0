/** A service responds to each request at once. This makes a state machine of it. */
import { defineMachine, type Machine, type MachineEnvironment, type ProtocolTypes } from '../../../sim/protocol.ts';
import type { JsonObject } from '../json.ts';
import { type Envelope, formatLine, parseLine } from '../protocol.ts';
import type { Config } from '../settings.ts';
import type { Message } from '../types.ts';

export interface Service<Data> {
  readonly description: string;
  readonly initial: Data;
  /** The body of the response, and the data afterwards. */
  respond(
    data: Data,
    request: Envelope,
    env: Pick<MachineEnvironment<ServiceTypes<Data>>, 'nowUs' | 'random' | 'config'>,
  ): [JsonObject, Data];
}

export interface ServiceState<Data = unknown> {
  readonly requests: number;
  readonly data: Data;
}

interface ServiceTypes<Data> extends ProtocolTypes {
  Config: Config;
  State: ServiceState<Data>;
  Message: Message;
}

export function createServiceMachine<Data>(service: Service<Data>): Machine<ServiceTypes<Data>> {
  return defineMachine<ServiceTypes<Data>>({
    start: () => ({ requests: 0, data: service.initial }),
    onDatagram(state, { from, message: { line, cause } }, ctx) {
      const request = parseLine(line) as Envelope;
      const { src, dest, body } = request;
      const [response, data] = service.respond(state.data, request, ctx);
      const reply = formatLine({ src: dest, dest: src, body: { ...response, in_reply_to: body.msg_id } });
      // A node may pass a client's request on as it is. Then the client gets the response.
      const { nodes } = ctx.config;
      const sent = { kind: String(response.type), line: reply, cause };
      if (src[0] === 'c') ctx.send(Number(src.slice(1)) % nodes, { ...sent, isForClient: true });
      else ctx.send(from, sent);
      return { requests: state.requests + 1, data };
    },
  });
}
