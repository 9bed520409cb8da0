/**
 * A naive model of transfers, written from the scenario reference. It advances in steps of 1 ms, and
 * derives everything anew in each step. It shares no code with the engine. Rates are in bytes per ms.
 */

export const RTO_MS = 20;
export const LATENCY_MS = 2;

export interface Fault {
  readonly kind: 'partition' | 'oneWay' | 'isolate' | 'loss' | 'bandwidth' | 'heal' | 'crash' | 'crashHost' | 'leave';
  /** A fault of one process hits `from`. */
  readonly from: number;
  readonly to: number;
  readonly atMs: number;
  readonly forMs: number;
  readonly loss: number;
  readonly rate: number;
}

export interface Setup {
  /** The access links by host, and the limit of each link. */
  readonly up: readonly number[];
  readonly down: readonly number[];
  readonly rate: number;
  readonly faults: readonly Fault[];
}

export interface Flow {
  readonly transport: 'request' | 'reply' | 'datagram';
  readonly from: number;
  readonly to: number;
  readonly bytes: number;
  readonly startMs: number;
  /** When its request times out. */
  readonly deadlineMs: number;
  /** When its receiver starts, if that was not running at `startMs`; Infinity if it never does. */
  receiverStartsMs: number | null;
  /** Its server had ended before it began. */
  readonly hasNoServer?: true;
}

interface FlowState extends Flow {
  sent: number;
  /** With the bytes that were lost. */
  onWire: number;
  endMs: number | null;
  isAborted: boolean;
  /** When the sender of an aborted flow stops, and how much it has sent since the abort. */
  stopMs: number;
  inVain: number;
  stall: { probeMs: number; waitMs: number } | null;
  hasSenderExited: boolean;
}

function activeFaults({ faults }: Setup, ms: number): readonly Fault[] {
  const begun = faults.filter(({ atMs }) => atMs <= ms);
  return begun
    .slice(begun.findLastIndex(({ kind }) => kind === 'heal') + 1)
    .filter(({ atMs, forMs }) => ms < atMs + forMs);
}

/** The share of packets that get through during this millisecond. */
export function passRate(setup: Setup, from: number, to: number, ms: number): number {
  let rate = 1;
  for (const fault of activeFaults(setup, ms)) {
    const isForward = fault.from === from && fault.to === to;
    if (fault.kind === 'loss' && isForward) rate *= 1 - fault.loss;
    if (fault.kind === 'oneWay' && isForward) return 0;
    if (fault.kind === 'partition' && (isForward || (fault.from === to && fault.to === from))) return 0;
    if (fault.kind === 'isolate' && (fault.from === from || fault.from === to)) return 0;
  }
  return rate;
}

/** Each limit that one of the flows passes, with all flows that pass it. */
export function listLimits<F extends Flow>(setup: Setup, flows: readonly F[], ms: number) {
  const throttles = activeFaults(setup, ms).filter(({ kind }) => kind === 'bandwidth');
  return flows.flatMap(({ from, to }) => {
    const isSameLink = (other: Fault | Flow) => other.from === from && other.to === to;
    return [
      { rate: setup.up[from], users: flows.filter((other) => other.from === from) },
      { rate: setup.down[to], users: flows.filter((other) => other.to === to) },
      {
        rate: Math.min(setup.rate, ...throttles.filter(isSameLink).map(({ rate }) => rate)),
        users: flows.filter(isSameLink),
      },
    ];
  });
}

/** Water-filling: all rates rise together, and a flow stops rising when one of its links is full. */
function fillLinks(setup: Setup, flows: readonly Flow[], ms: number): ReadonlyMap<Flow, number> {
  const limits = listLimits(setup, flows, ms);
  const rates = new Map<Flow, number>();
  while (rates.size < flows.length) {
    const levels = limits.flatMap(({ rate, users }) => {
      const rising = users.filter((flow) => !rates.has(flow));
      const free = users.reduce((left, flow) => left - (rates.get(flow) ?? 0), rate);
      return rising.length === 0 ? [] : { rising, level: free / rising.length };
    });
    const [{ rising, level }] = levels.sort((a, b) => a.level - b.level);
    for (const flow of rising) rates.set(flow, level);
  }
  return rates;
}

function isHostDown({ faults }: Setup, host: number, ms: number): boolean {
  return faults.some(
    ({ kind, from, atMs, forMs }) => kind === 'crashHost' && from === host && atMs < ms && ms < atMs + forMs,
  );
}

function applyFaults(setup: Setup, flow: FlowState, ms: number): void {
  const { from, to, transport, stall } = flow;
  const abort = (isByReceiver: boolean) => {
    const unawareMs = transport === 'datagram' ? Infinity : LATENCY_MS;
    flow.isAborted = true;
    flow.stopMs = Math.min(flow.stopMs, isByReceiver && stall === null ? ms + unawareMs : ms);
  };
  if (flow.hasNoServer) abort(true);
  for (const { kind, from: process } of setup.faults.filter(({ atMs }) => atMs === ms && ms > flow.startMs)) {
    if (kind !== 'crash' && kind !== 'crashHost' && kind !== 'leave') continue;
    if (process === to && ms < (flow.receiverStartsMs ?? 0) && (kind !== 'crashHost' || isHostDown(setup, to, ms)))
      continue;
    if (process === from && kind === 'leave' && transport !== 'request') flow.hasSenderExited = true;
    if (process === to || (process === from && (kind === 'crashHost' || !flow.hasSenderExited))) abort(process === to);
  }
  // The receiver has missed the first packet.
  if (ms === flow.receiverStartsMs && ms > flow.startMs + LATENCY_MS) abort(true);
  const isOpen = passRate(setup, from, to, ms) > 0 && (transport === 'datagram' || passRate(setup, to, from, ms) > 0);
  if (transport !== 'datagram' && ms >= flow.deadlineMs) abort(transport === 'reply');
  if (transport === 'datagram' || flow.isAborted) {
    if (!isOpen) abort(false);
  } else if (stall === null || stall.probeMs === ms) {
    const waitMs = stall === null ? RTO_MS : 2 * stall.waitMs;
    flow.stall = isOpen ? null : { probeMs: ms + waitMs, waitMs };
  }
}

export function runReference(setup: Setup, given: readonly Flow[], durationMs: number): readonly FlowState[] {
  const flows = given.map(
    (flow): FlowState => ({
      ...flow,
      sent: 0,
      onWire: 0,
      endMs: null,
      isAborted: false,
      stopMs: Infinity,
      inVain: 0,
      stall: null,
      hasSenderExited: false,
    }),
  );
  for (let ms = 0; ms < durationMs; ms++) {
    const current = () => flows.filter(({ startMs, endMs, stopMs }) => startMs <= ms && endMs === null && ms < stopMs);
    for (const flow of current()) applyFaults(setup, flow, ms);
    // A flow that ends within the step leaves the rest of the step to the others.
    for (let restMs = 1; restMs > 0;) {
      const moving = current().filter(({ stall }) => stall === null);
      const rates = fillLinks(setup, moving, ms);
      const goodput = (flow: Flow) =>
        rates.get(flow) * (flow.transport === 'datagram' ? 1 : passRate(setup, flow.from, flow.to, ms));
      const partMs = Math.min(restMs, ...moving.map((flow) => (flow.bytes - flow.sent - flow.inVain) / goodput(flow)));
      restMs -= partMs;
      for (const flow of moving) {
        if (flow.isAborted) {
          flow.inVain += goodput(flow) * partMs;
          if (flow.sent + flow.inVain > flow.bytes - 1e-6) flow.stopMs = ms;
          continue;
        }
        flow.sent += goodput(flow) * partMs;
        flow.onWire += rates.get(flow) * partMs;
        if (flow.sent > flow.bytes - 1e-6) flow.endMs = ms + 1 - restMs;
      }
    }
  }
  return flows;
}
