/**
 * Records and replays the random draws of packets and scenario events, for counterfactual runs.
 *
 * All packets draw from one stream, so removing one packet would change the delays and losses of
 * all later ones. So each packet gets a key, and the state of the stream is recorded under it. In a
 * re-run, the packet with that key draws the same numbers, whatever came before. Scenario events
 * and service times work the same way. Recording does not change the run.
 */

import { firstIndex } from '../base/collections.ts';
import { hashText } from '../base/hash.ts';
import type { Address, Kinded } from '../contract/protocol-types.ts';
import type { Stream, StreamState } from '../random/stream.ts';
import type { Action } from '../scenario/plan.ts';
import type { Engine } from './engine.ts';

export interface RecordedPacket {
  readonly from: Address;
  readonly to: Address;
  /** Null for a packet that sets up or ends a connection. */
  readonly message: Kinded | null;
  /** When it was sent: the time and the number of the event. */
  readonly us: number;
  readonly event: number;
  /** How many packets with the same key were sent before it at that instant. */
  readonly number: number;
  /** The sequence number of its arrival, if it was not dropped. */
  readonly sequence: number;
  readonly streams: readonly StreamState[];
  /** If it was lost at random: its ordinal among the random losses of the run, from 1. */
  loss: number | null;
  /** Its time in transit; null if it was dropped, or stayed on its host. */
  delayUs: number | null;
  /** If the network duplicated it: the copy. */
  copy: RecordedCopy | null;
}

/** The fields mean the same as for its packet. */
export interface RecordedCopy {
  readonly us: number;
  readonly sequence: number;
  readonly delayUs: number;
}

/** An event of the scenario: a fault, a join, or a client's request. */
export interface RecordedAction {
  readonly us: number;
  /** −1 for a manual injection. */
  readonly sequence: number;
  readonly streams: readonly StreamState[];
  /**
   * Its choices, such as the target processes, by name and ordinal. They depend on the state as
   * well as on the draws.
   */
  readonly choices: Map<string, unknown>;
  /** Of its action, if it has one. */
  kind: string;
  forUs: number | null;
}

/** What a counterfactual run changes. */
export interface Intervention {
  /** A fault that ends sooner. */
  readonly shorter?: { readonly act: RecordedAction; readonly forUs: number };
  /** Lost packets that arrive instead, and copies and scenario events that are suppressed. */
  readonly without?: ReadonlySet<unknown>;
  /** Packets that disappear, and are not sent again. */
  readonly removed?: ReadonlySet<RecordedPacket>;
  /** A packet that takes this time in transit. */
  readonly faster?: { readonly packet: RecordedPacket; readonly delayUs: number };
  /** No packet is lost or duplicated at random. */
  readonly isLossless?: boolean;
  /**
   * From this time on, packets take between half and twice as long. Each seed gives other factors.
   */
  readonly delays?: { readonly fromUs: number; readonly seed: number };
}

/**
 * A re-run may send a packet a little earlier or later. Beyond this distance it counts as a
 * different packet.
 */
const MATCH_WINDOW_US = 500_000;

/** The last instant at which a key was used, and how often it was used then. */
interface Counter {
  instant: number;
  count: number;
}

/** The packets with one key: sender, receiver, kind of message, and part of it. */
interface Flow extends Counter {
  readonly kind: string | undefined;
  readonly part: string;
  /** The key as a text, from which unrecorded packets draw. */
  readonly name: string;
  /** The recorded ones, in order. */
  readonly packets: RecordedPacket[];
}

/** The service times of the inputs with one key. */
interface Services extends Counter {
  readonly inputs: (Pick<RecordedPacket, 'us' | 'number'> & { readonly serviceUs: number })[];
}

type EngineView = Pick<Engine, 'nowUs' | 'events' | 'scheduled' | 'network' | 'streams'>;

export class RecordedDraws {
  /** In the order in which they were sent. */
  readonly packets: RecordedPacket[] = [];
  /** The current scenario event, if it was recorded. */
  currentAction: RecordedAction | undefined;
  private readonly actions = new Map<string, RecordedAction>();
  private readonly chosen = new Map<string, number>();
  /** Null while recording. */
  intervention: Intervention | null = null;
  /** By sender and receiver. A key as a string cost a fifth of the time of `why`. */
  private readonly flows = new Map<Address, Map<Address, Flow[]>>();
  private readonly services = new Map<string, Services>();
  /** By the name of a scenario event. Two restarts of one process may be due at the same instant. */
  private readonly begun = new Map<string, Counter>();
  private nowUs = -1;
  /** Counts the instants at which a key was used, over all re-runs. */
  private instant = 0;
  /** The key of the current packet, and its record if there is one. */
  private name = '';
  private packet: RecordedPacket | undefined;

  /** Switches to replay. Call it before each re-run, which must begin between two instants. */
  replayWith(intervention: Intervention): void {
    this.intervention = intervention;
    this.nowUs = -1;
  }

  /**
   * Called before a packet draws.
   * @param part distinguishes the packets of one message.
   * @returns false if the intervention removes the packet.
   */
  send(from: Address, to: Address, message: Kinded | null, part: string, run: EngineView): boolean {
    const { nowUs: us, events: event, scheduled: sequence, network } = run;
    const flow = this.findFlow(from, to, message?.kind, part);
    this.name = flow.name;
    const number = this.countAtInstant(flow, us);
    if (this.intervention === null) {
      const streams = network.path.randoms.map((stream) => stream.snapshot());
      this.packet = { from, to, message, us, event, number, sequence, streams, loss: null, delayUs: null, copy: null };
      this.packets.push(this.packet);
      flow.packets.push(this.packet);
      return true;
    }
    const packet = findMatchingPacket(flow.packets, us, number);
    this.packet = packet;
    network.path.randoms.forEach((stream, index) => {
      if (packet === undefined) seedByName(stream, `${flow.name} ${number} ${index}`, us);
      else stream.restore(packet.streams[index]);
    });
    return packet === undefined || this.intervention.removed?.has(packet) !== true;
  }

  /** Records the service time of an input that arrives at `us`, or returns the recorded one. */
  serviceUs(key: string, drawnUs: number, us: number): number {
    const services = this.services.get(key) ?? { inputs: [], instant: 0, count: 0 };
    this.services.set(key, services);
    const number = this.countAtInstant(services, us);
    if (this.intervention !== null) return findMatchingPacket(services.inputs, us, number)?.serviceUs ?? drawnUs;
    services.inputs.push({ us, number, serviceUs: drawnUs });
    return drawnUs;
  }

  /** @returns how many packets, inputs or events with the same key came before, at this instant. */
  private countAtInstant(counter: Counter, us: number): number {
    if (us !== this.nowUs) this.instant++;
    this.nowUs = us;
    if (counter.instant !== this.instant) counter.count = 0;
    counter.instant = this.instant;
    return counter.count++;
  }

  private nextActionKey(name: string, us: number): string {
    const counter = this.begun.get(name) ?? { instant: 0, count: 0 };
    this.begun.set(name, counter);
    return `${name} ${us} ${this.countAtInstant(counter, us)}`;
  }

  private findFlow(from: Address, to: Address, kind: string | undefined, part: string): Flow {
    if (!this.flows.has(from)) this.flows.set(from, new Map());
    const byReceiver = this.flows.get(from) as Map<Address, Flow[]>;
    const flows = byReceiver.get(to) ?? [];
    for (const flow of flows) if (flow.kind === kind && flow.part === part) return flow;
    const flow = { kind, part, name: `${from} ${to} ${kind} ${part}`, packets: [], instant: 0, count: 0 };
    byReceiver.set(to, [...flows, flow]);
    return flow;
  }

  /** Called if the current packet drew a loss. @returns whether it is lost. */
  loses(loss: number): boolean {
    const { intervention, packet } = this;
    if (intervention === null && packet !== undefined) packet.loss = loss;
    return intervention?.isLossless !== true && intervention?.without?.has(packet) !== true;
  }

  /** Called if the current packet drew a duplicate. @returns whether the copy is sent. */
  duplicates(delayUs: number, { nowUs: us, scheduled: sequence }: EngineView): boolean {
    const { intervention, packet } = this;
    if (intervention === null && packet !== undefined) packet.copy = { us, sequence, delayUs };
    return intervention?.isLossless !== true && intervention?.without?.has(packet?.copy) !== true;
  }

  /**
   * Called before an event of the scenario.
   * @param isUnique whether the name identifies the event without its time.
   * @returns false if the intervention suppresses it.
   */
  begin(name: string, sequence: number, { nowUs: us, streams }: EngineView, isUnique = false): boolean {
    const randoms = [streams.workload, streams.churn, streams.faults];
    const key = sequence < 0 || isUnique ? name : this.nextActionKey(name, us);
    if (this.intervention === null) {
      const states = randoms.map((each) => each.snapshot());
      this.actions.set(key, { us, sequence, streams: states, choices: new Map(), kind: '', forUs: null });
    }
    this.currentAction = this.actions.get(key);
    this.chosen.clear();
    for (const [index, state] of this.currentAction?.streams.entries() ?? []) randoms[index].restore(state);
    return this.intervention?.without?.has(this.currentAction) !== true;
  }

  /** When the manual injection or unique event with this key happened; Infinity if it was not recorded. */
  timeOf(name: string): number {
    return this.actions.get(name)?.us ?? Infinity;
  }

  /**
   * Records a choice of the current scenario event, or returns the recorded one. The caller draws
   * in any case, so that its later draws do not shift. If there was nothing to choose, such as no
   * process for a request, the new choice counts: the intervention may have removed the reason.
   */
  choice<T>(name: string, chosen: T): T {
    this.chosen.set(name, (this.chosen.get(name) ?? 0) + 1);
    const key = `${name} ${this.chosen.get(name)}`;
    if (this.intervention === null) this.currentAction?.choices.set(key, chosen);
    return (this.currentAction?.choices.get(key) as T | undefined) ?? chosen;
  }

  /** The action of the current scenario event, shortened if the intervention says so. */
  action(action: Action): Action {
    const { currentAction: act, intervention } = this;
    if (act !== undefined) Object.assign(act, { kind: action.kind, forUs: 'forUs' in action ? action.forUs : null });
    return intervention?.shorter && intervention.shorter.act === act
      ? ({ ...action, forUs: intervention.shorter.forUs } as Action)
      : action;
  }

  /** The delay of the current packet, perturbed if the intervention says so. */
  delayUs(drawnUs: number): number {
    const { intervention, packet } = this;
    if (intervention === null && packet !== undefined) packet.delayUs = drawnUs;
    const { delays, faster } = intervention ?? {};
    if (faster !== undefined && faster.packet === packet) return faster.delayUs;
    // Of a packet and its suppressed copy, the one that arrived first remains.
    const us =
      packet?.copy && intervention?.without?.has(packet.copy) ? Math.min(drawnUs, packet.copy.delayUs) : drawnUs;
    if (delays === undefined || this.nowUs < delays.fromUs) return us;
    const share = (hashText(`${delays.seed} ${packet?.us} ${this.name}`) >>> 22) / 1024;
    return Math.round(us * (share < 0.5 ? 0.5 + share : 2 * share));
  }
}

/** @param packets those with the same key, in order. */
function findMatchingPacket<Packet extends Pick<RecordedPacket, 'us' | 'number'>>(
  packets: readonly Packet[],
  us: number,
  number: number,
): Packet | undefined {
  let low = firstIndex(packets.length - 1, (index) => packets[index].us >= us);
  if (low > 0 && us - packets[low - 1].us < packets[low].us - us) low--;
  const packet = packets.at(low - (packets.at(low)?.number ?? 0) + number);
  return packet?.number === number && Math.abs(packet.us - us) <= MATCH_WINDOW_US ? packet : undefined;
}

/** Seeds the stream for an unrecorded packet from its key and time. */
function seedByName(stream: Stream, name: string, us: number): void {
  stream.restore({ a: hashText(name), b: us | 0, c: 0x9e3779b9 | 0, d: 0x517cc1b7 });
  for (let round = 0; round < 10; round++) stream.double();
}
