/**
 * The one door for chance. All packets draw from one stream, so a run with one packet less gives
 * other delays and losses to all later ones. A tape gives each packet a name, and notes where the
 * stream stood for it. In a re-run the packet of that name draws the same, whatever came before.
 * The same goes for what the scenario does. Recording changes no number of the run.
 */

import { firstIndex } from '../base/collections.ts';
import type { Address, Kinded } from '../contract/protocol-types.ts';
import type { Stream, StreamState } from '../random/stream.ts';
import type { Action } from '../scenario/plan.ts';
import type { Engine } from './engine.ts';
import { hashText } from './fingerprint.ts';

export interface RecordedPacket {
  readonly from: Address;
  readonly to: Address;
  /** Null for a packet that sets up or ends a connection. */
  readonly message: Kinded | null;
  /** When it was sent: the time and the number of the event. */
  readonly us: number;
  readonly event: number;
  /** How many packets of the same name were sent before it at that time. */
  readonly number: number;
  /** The sequence number of its arrival, if it was not dropped. */
  readonly sequence: number;
  readonly streams: readonly StreamState[];
  /** If chance lost it: how many packets it had lost by then, with this one. */
  loss: number | null;
}

/** An event of the scenario: a fault, a join, a client's question. */
export interface RecordedAction {
  readonly us: number;
  /** −1 for a change by hand. */
  readonly sequence: number;
  readonly streams: readonly StreamState[];
  /** Which processes it chose and so on, which depends on more than chance. By name and number. */
  readonly choices: Map<string, unknown>;
  /** Of its action, if it has one. */
  kind: string;
  forUs: number | null;
}

/** What is different in a re-run. */
export interface Intervention {
  /** A fault that ends sooner. */
  readonly shorter?: { readonly act: RecordedAction; readonly forUs: number };
  /** Lost packets that arrive, and acts that do nothing. */
  readonly without?: ReadonlySet<unknown>;
  /** Packets that disappear, and are not sent again. */
  readonly removed?: ReadonlySet<RecordedPacket>;
  /** No packet is lost by chance. */
  readonly isLossless?: boolean;
  /** From this time on, packets take between half and twice as long. Each seed gives other factors. */
  readonly delays?: { readonly fromUs: number; readonly seed: number };
}

/** A re-run may send a packet a little earlier or later. One that is further away is another packet. */
const MATCH_WINDOW_US = 500_000;

type EngineView = Pick<Engine, 'nowUs' | 'events' | 'scheduled' | 'network' | 'streams'>;

export class RecordedDraws {
  /** In the order in which they were sent. */
  readonly packets: RecordedPacket[] = [];
  /** The last one, if the tape has it. */
  currentAction: RecordedAction | undefined;
  private readonly actions = new Map<string, RecordedAction>();
  private readonly chosen = new Map<string, number>();
  /** Null while it records. */
  intervention: Intervention | null = null;
  private readonly byName = new Map<string, RecordedPacket[]>();
  /** How many packets of each name were sent at the last instant. */
  private readonly counts = new Map<string, number>();
  private nowUs = -1;
  /** The last packet, if the tape has it. */
  private name = '';
  private packet: RecordedPacket | undefined;

  /** Call it before each re-run, which begins between two instants. */
  replayWith(otherwise: Intervention): void {
    this.intervention = otherwise;
    this.nowUs = -1;
  }

  /**
   * A packet is about to draw.
   * @param part tells the packets of one message apart.
   * @returns false if it disappears.
   */
  send(from: Address, to: Address, message: Kinded | null, part: string, run: EngineView): boolean {
    const { nowUs: us, events: event, scheduled: sequence, network } = run;
    const name = `${from} ${to} ${message?.kind} ${part}`;
    if (us !== this.nowUs) this.counts.clear();
    this.nowUs = us;
    this.name = name;
    const number = this.counts.get(name) ?? 0;
    this.counts.set(name, number + 1);
    const others = this.byName.get(name) ?? [];
    if (this.intervention === null) {
      const streams = network.path.randoms.map((stream) => stream.snapshot());
      this.packet = { from, to, message, us, event, number, sequence, streams, loss: null };
      this.packets.push(this.packet);
      if (others.push(this.packet) === 1) this.byName.set(name, others);
      return true;
    }
    const packet = findMatchingPacket(others, us, number);
    this.packet = packet;
    network.path.randoms.forEach((stream, index) => {
      if (packet === undefined) seedByName(stream, `${name} ${number} ${index}`, us);
      else stream.restore(packet.streams[index]);
    });
    return packet === undefined || this.intervention.removed?.has(packet) !== true;
  }

  /** Chance would lose that packet. @returns whether it is lost. */
  loses(loss: number): boolean {
    const { intervention: otherwise, packet } = this;
    if (otherwise === null && packet !== undefined) packet.loss = loss;
    return otherwise?.isLossless !== true && otherwise?.without?.has(packet) !== true;
  }

  /** The scenario is about to act. @returns false if it should do nothing. */
  begin(name: string, sequence: number, { nowUs: us, streams }: EngineView): boolean {
    const randoms = [streams.workload, streams.churn, streams.faults];
    const key = sequence < 0 ? name : `${name} ${us}`;
    if (this.intervention === null) {
      const states = randoms.map((each) => each.snapshot());
      this.actions.set(key, { us, sequence, streams: states, choices: new Map(), kind: '', forUs: null });
    }
    this.currentAction = this.actions.get(key);
    this.chosen.clear();
    for (const [index, state] of this.currentAction?.streams.entries() ?? []) randoms[index].restore(state);
    return this.intervention?.without?.has(this.currentAction) !== true;
  }

  /** When the change by hand with this name happened; Infinity if the tape does not have it. */
  timeOf(name: string): number {
    return this.actions.get(name)?.us ?? Infinity;
  }

  /** What that act chose on the tape. It draws in any case, so that its later draws stay. */
  choice<T>(name: string, chosen: T): T {
    this.chosen.set(name, (this.chosen.get(name) ?? 0) + 1);
    const key = `${name} ${this.chosen.get(name)}`;
    if (this.intervention === null) this.currentAction?.choices.set(key, chosen);
    return this.currentAction?.choices.has(key) ? (this.currentAction.choices.get(key) as T) : chosen;
  }

  /** The action of that act. */
  action(action: Action): Action {
    const { currentAction: act, intervention: otherwise } = this;
    if (act !== undefined) Object.assign(act, { kind: action.kind, forUs: 'forUs' in action ? action.forUs : null });
    return otherwise?.shorter && otherwise.shorter.act === act
      ? ({ ...action, forUs: otherwise.shorter.forUs } as Action)
      : action;
  }

  /** The delay of that packet. */
  delayUs(drawnUs: number): number {
    const delays = this.intervention?.delays;
    if (delays === undefined || this.nowUs < delays.fromUs) return drawnUs;
    const share = (hashText(`${delays.seed} ${this.packet?.us} ${this.name}`) >>> 22) / 1024;
    return Math.round(drawnUs * (share < 0.5 ? 0.5 + share : 2 * share));
  }
}

/** @param packets of one name, in order. */
function findMatchingPacket(
  packets: readonly RecordedPacket[],
  us: number,
  number: number,
): RecordedPacket | undefined {
  let low = firstIndex(packets.length - 1, (index) => packets[index].us >= us);
  if (low > 0 && us - packets[low - 1].us < packets[low].us - us) low--;
  const packet = packets.at(low - (packets.at(low)?.number ?? 0) + number);
  return packet?.number === number && Math.abs(packet.us - us) <= MATCH_WINDOW_US ? packet : undefined;
}

/** A packet that the tape does not have draws by its name and time. */
function seedByName(stream: Stream, name: string, us: number): void {
  stream.restore({ a: hashText(name), b: us | 0, c: 0x9e3779b9 | 0, d: 0x517cc1b7 });
  for (let round = 0; round < 10; round++) stream.double();
}
