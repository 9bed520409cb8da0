/**
 * The one door for chance. All packets draw from one stream, so a run with one packet less gives
 * other delays and losses to all later ones. A tape gives each packet a name, and notes where the
 * stream stood for it. In a re-run the packet of that name draws the same, whatever came before.
 * Recording changes no number of the run.
 */
import type { Address, Kinded } from '../contract/protocol-types.ts';
import type { Stream, StreamState } from '../random/stream.ts';
import type { Engine } from './engine.ts';
import { hashText } from './fingerprint.ts';

export interface Packet {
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
  isLost: boolean;
}

/** What is different in a re-run. */
export interface Otherwise {
  /** Lost packets that arrive. */
  readonly without?: ReadonlySet<unknown>;
  /** Packets that disappear, and are not sent again. */
  readonly removed?: ReadonlySet<Packet>;
  /** No packet is lost by chance. */
  readonly isLossless?: boolean;
  /** From this time on, packets take between half and twice as long. Each seed gives other factors. */
  readonly delays?: { readonly fromUs: number; readonly seed: number };
}

/** A re-run may send a packet a little earlier or later. One that is further away is another packet. */
const NEAR_US = 500_000;

type Moment = Pick<Engine, 'nowUs' | 'events' | 'scheduled' | 'network'>;

export class Tape {
  /** In the order in which they were sent. */
  readonly packets: Packet[] = [];
  /** Null while it records. */
  private otherwise: Otherwise | null = null;
  private readonly byName = new Map<string, Packet[]>();
  /** How many packets of each name were sent at the last instant. */
  private readonly counts = new Map<string, number>();
  private nowUs = -1;
  /** The last packet, if the tape has it. */
  private name = '';
  private packet: Packet | undefined;

  /** Call it before each re-run, which begins between two instants. */
  repeat(otherwise: Otherwise): void {
    this.otherwise = otherwise;
    this.nowUs = -1;
  }

  /**
   * A packet is about to draw.
   * @param part tells the packets of one message apart.
   * @returns false if it disappears.
   */
  send(from: Address, to: Address, message: Kinded | null, part: string, run: Moment): boolean {
    const { nowUs: us, events: event, scheduled: sequence, network } = run;
    const name = `${from} ${to} ${message?.kind} ${part}`;
    if (us !== this.nowUs) this.counts.clear();
    this.nowUs = us;
    this.name = name;
    const number = this.counts.get(name) ?? 0;
    this.counts.set(name, number + 1);
    const others = this.byName.get(name) ?? [];
    if (this.otherwise === null) {
      const streams = network.path.randoms.map((stream) => stream.snapshot());
      this.packet = { from, to, message, us, event, number, sequence, streams, isLost: false };
      this.packets.push(this.packet);
      if (others.push(this.packet) === 1) this.byName.set(name, others);
      return true;
    }
    const packet = nearest(others, us, number);
    this.packet = packet;
    network.path.randoms.forEach((stream, index) => {
      if (packet === undefined) seed(stream, `${name} ${number} ${index}`, us);
      else stream.restore(packet.streams[index]);
    });
    return packet === undefined || this.otherwise.removed?.has(packet) !== true;
  }

  /** Chance would lose that packet. @returns whether it is lost. */
  loses(): boolean {
    const { otherwise, packet } = this;
    if (otherwise === null && packet !== undefined) packet.isLost = true;
    return otherwise?.isLossless !== true && otherwise?.without?.has(packet) !== true;
  }

  /** The delay of that packet. */
  delayUs(drawnUs: number): number {
    const delays = this.otherwise?.delays;
    if (delays === undefined || this.nowUs < delays.fromUs) return drawnUs;
    const share = (hashText(`${delays.seed} ${this.packet?.us} ${this.name}`) >>> 22) / 1024;
    return Math.round(drawnUs * (share < 0.5 ? 0.5 + share : 2 * share));
  }
}

/** @param packets of one name, in order. */
function nearest(packets: readonly Packet[], us: number, number: number): Packet | undefined {
  let [low, high] = [0, packets.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (packets[middle].us < us) low = middle + 1;
    else high = middle;
  }
  if (low > 0 && us - packets[low - 1].us < packets[low].us - us) low--;
  const packet = packets.at(low - (packets.at(low)?.number ?? 0) + number);
  return packet?.number === number && Math.abs(packet.us - us) <= NEAR_US ? packet : undefined;
}

/** A packet that the tape does not have draws by its name and time. */
function seed(stream: Stream, name: string, us: number): void {
  stream.restore({ a: hashText(name), b: us | 0, c: 0x9e3779b9 | 0, d: 0x517cc1b7 });
  for (let round = 0; round < 10; round++) stream.double();
}
