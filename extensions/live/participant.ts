/**
 * The process of one participant in a live network. It runs a `Host`, logs its steps, and passes
 * the requests of clients to the coordinator, which can see what an operation needs.
 */
import { randomInt } from 'node:crypto';
import { openSync, rmSync, writeSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { dirname } from 'node:path';
import { errorText } from '../../sim/contract/contract-violation.ts';
import type { Address } from '../../sim/contract/protocol-types.ts';
import { hashBehaviour, hashEffects } from '../../sim/engine/effect-hash.ts';
import { Stream } from '../../sim/random/stream.ts';
import { Streams } from '../../sim/random/streams.ts';
import { toLoggedInput } from '../../sim/scenario/live-log.ts';
import type { Plan } from '../../sim/scenario/plan.ts';
import {
  type Done,
  type FromParticipant,
  type NetworkSetup,
  type Order,
  readClockUs,
  type ToParticipant,
} from './channel.ts';
import { createLossCheck, readSaved, writeDurably } from './disk.ts';
import { Endpoint } from './endpoint.ts';
import { Host, type HostStep } from './host.ts';
import { HttpError, type JsonResponse, LIMITS, readJson } from './http.ts';
import { originalOf } from './originals.ts';
import { formatLine, type SavedFile, type StepLine, savedPath, stepLogPath } from './step-log.ts';
import { LOOPBACK } from './udp.ts';

/** Half of its connections stay free for peers. */
const MAX_WAITING_CLIENTS = LIMITS.connections / 2;

const tell = (message: FromParticipant) => process.send?.(message, undefined, undefined, () => {});

/** Follows the orders of the parent process, and ends with it. */
export function runParticipant(plan: Plan): void {
  let participant: Participant;
  process.on('message', async (message: ToParticipant) => {
    if (message.kind === 'input') participant.host.give(message.input);
    else if (message.kind === 'response') participant.waiting.get(message.id)?.(message.response);
    else if (message.kind !== 'listen') tell(participant.obey(message));
    else {
      participant = new Participant(plan, message.setup, message.self, message.role);
      // The coordinator was killed, and could not remove the folder.
      process.on('disconnect', () => rmSync(message.setup.folder, { recursive: true, force: true, maxRetries: 3 }));
      tell(await participant.listen(message.port));
    }
  });
  process.on('disconnect', () => setImmediate(() => process.exit()));
  if (!process.connected) process.exit();
  tell({ kind: 'done' });
}

class Participant {
  readonly host: Host;
  /** The clients that wait for the coordinator. */
  readonly waiting = new Map<number, (response: JsonResponse) => void>();
  private readonly endpoint: Endpoint;
  private readonly plan: Plan;
  private readonly self: Address;
  private readonly savedFile: string;
  private readonly log: number;
  private zeroNs = 0n;
  private readonly nowUs: () => number;
  private lines = 0;
  private lastClient = 0;
  /** What the log says about the current start; null at time 0, which needs no line. */
  private started: { readonly seed: number } | null = null;
  private hasWarned = false;
  private readonly checkLosses = createLossCheck((text) => tell({ kind: 'warning', text }));

  constructor(plan: Plan, { network, secret, folder, speed, group }: NetworkSetup, self: Address, role: string) {
    const { system, config } = plan;
    this.plan = plan;
    this.self = self;
    this.savedFile = savedPath(folder, self);
    this.log = openSync(stepLogPath(folder), 'a');
    this.nowUs = () => readClockUs(this.zeroNs, speed);
    this.endpoint = new Endpoint({
      ...{ self, network, secret, group },
      kinds: system.messages ? Object.keys(system.messages) : null,
      textFormat: originalOf(system).textFormat,
      serveClient: (request) => this.serveClient(request),
      warn: (text) => tell({ kind: 'warning', text }),
    });
    this.host = new Host({
      ...{ self, config, speed },
      machine: system.roles[role].machine,
      endpoint: this.endpoint,
      nowUs: this.nowUs,
      commit: (step) => this.commit(step),
      onComplete: () => tell({ kind: 'completed' }),
      onExit: () => {},
      onError: (error, step, isExternal) => this.onError(error, step, isExternal),
    });
  }

  async listen(port: number): Promise<Done> {
    try {
      return { kind: 'done', port: await this.endpoint.listen({ host: LOOPBACK, port }) };
    } catch (error) {
      return { kind: 'done', error: (error as Error).message };
    }
  }

  obey(order: Exclude<Order, { kind: 'listen' }>): Done {
    if (order.kind === 'book') this.endpoint.book = order.book;
    else if (order.kind === 'start') this.start(order);
    else if (order.kind === 'stop' && this.host.isRunning) {
      this.host.stop();
      this.append({ kind: 'stop', how: 'gone', ...this.stamp(this.nowUs()) });
    }
    return { kind: 'done', drops: this.endpoint.dropped };
  }

  private start({ boot, zeroNs, lines }: Extract<Order, { kind: 'start' }>): void {
    this.zeroNs = zeroNs;
    if (lines === null) {
      this.host.start(boot, null, new Streams(this.plan.seed).ofProcess(this.self), 0);
    } else if (!this.host.isRunning) {
      this.lines = lines;
      this.started = { seed: randomInt(2 ** 47) };
      this.host.start(boot, readSaved<SavedFile>(this.savedFile)?.durable ?? null, new Stream(this.started.seed));
    }
  }

  private commit(step: HostStep): void {
    const line = this.toLine(step);
    try {
      if (step.saves) {
        this.checkLosses(step.saves.value);
        writeDurably(this.savedFile, { durable: step.saves.value, line } satisfies SavedFile);
      }
      if (line !== null) this.append(line);
    } catch (error) {
      // The step's messages must not leave. The coordinator sees the exit, and ends the run.
      writeSync(process.stderr.fd, `${dirname(this.savedFile)}: a step cannot be written: ${errorText(error)}\n`);
      process.exit(1);
    }
  }

  /**
   * A message from outside that makes a handler throw is dropped. Any other input is logged: then
   * the handler throws in the coordinator too, which reports the contract violation.
   */
  private onError(error: unknown, step: HostStep, isExternal: boolean): void {
    const { input } = step;
    if (!isExternal || input === null || !('message' in input)) {
      this.commit(step);
      return;
    }
    this.endpoint.dropped.malformed++;
    if (!this.hasWarned)
      tell({ kind: 'warning', text: `dropped a message "${input.message.kind}": ${errorText(error)}` });
    this.hasWarned = true;
  }

  private toLine({ input, source, clockUs, effects }: HostStep): StepLine | null {
    const hashes = { behaviour: hashBehaviour(effects), effects: hashEffects(effects) };
    if (input !== null)
      return { kind: 'input', input: toLoggedInput(input), ...source, ...hashes, ...this.stamp(clockUs) };
    return this.started && { kind: 'start', ...this.started, ...hashes, ...this.stamp(clockUs) };
  }

  private stamp(clockUs: number) {
    return { process: this.self, clockUs, number: ++this.lines };
  }

  private append(line: StepLine): void {
    const text = formatLine(line);
    // One write, so that the lines of two processes do not mix.
    if (writeSync(this.log, text) < Buffer.byteLength(text)) throw new Error('the disk is full');
  }

  private async serveClient(incoming: IncomingMessage): Promise<JsonResponse> {
    const body = await readJson(incoming, LIMITS.clientBytes);
    if (this.waiting.size >= MAX_WAITING_CLIENTS) throw new HttpError(503, 'too many requests are waiting');
    const id = ++this.lastClient;
    tell({ kind: 'request', id, request: { method: incoming.method ?? '', url: incoming.url ?? '', body } });
    const response = await new Promise<JsonResponse>((resolve) => this.waiting.set(id, resolve));
    this.waiting.delete(id);
    return response;
  }
}
