/**
 * `bare-loop MODEL NODES SECONDS`: the least engine that runs the handlers and gauges of
 * `scenarios/models/models.ts`. It has no faults, checks, fingerprint, checkpoints, report or seed,
 * and its calendar queue fits only these models. So it is a lower bound for the engine's time.
 */
import type { Context, Input, ProtocolTypes, System, World } from '../sim/protocol.ts';
import { average, phold } from './scenarios/models/models.ts';

const SECOND = 1_000_000;
const isPhold = process.argv[2] === 'phold';
const [nodes, seconds] = process.argv.slice(3).map(Number);
const system = (isPhold ? phold : average) as unknown as System;
const { machine } = system.roles.peer;

/** An event is a row of four integers, and a payload. Row 0 is the end of a list. */
const [TIME, TO, FROM, NEXT] = [0, 1, 2, 3];
const rows = new Int32Array(4 * 2 * nodes);
const payloads = new Array<unknown>(2 * nodes).fill(null);
/** A tick lasts 2^SHIFT microseconds, and has a sorted list of one or two events. All span 33 s. */
const SHIFT = nodes > 10_000 ? 4 : 7;
const MASK = (1 << (25 - SHIFT)) - 1;
const heads = new Int32Array(MASK + 1);
const states: unknown[] = [];
let firstFree = 0;
let lastUsed = 0;
let nowUs = 0;
let events = 0;

/** @param from −1 for a timer. */
function schedule(delayUs: number, to: number, from: number, payload: unknown): void {
  const id = firstFree || ++lastUsed;
  firstFree = rows[4 * id + NEXT];
  const timeUs = (nowUs + delayUs) | 0;
  const slot = (timeUs >> SHIFT) & MASK;
  let before = 0;
  let next = heads[slot];
  for (; next !== 0 && rows[4 * next + TIME] <= timeUs; next = rows[4 * next + NEXT]) before = next;
  rows[4 * id + TIME] = timeUs;
  rows[4 * id + TO] = to;
  rows[4 * id + FROM] = from;
  rows[4 * id + NEXT] = next;
  payloads[id] = payload;
  if (before === 0) heads[slot] = id;
  else rows[4 * before + NEXT] = id;
}

const int = (n: number) => Math.floor(Math.random() * n);
const drawLatencyUs = isPhold ? () => -SECOND * Math.log(1 - Math.random()) : () => 10_000 + int(90_000);
const ctx = {
  self: 0,
  config: { nodes },
  random: { int, pick: (items: readonly unknown[]) => items[int(items.length)] },
  send: (to: number, message: unknown) => schedule(drawLatencyUs(), to, ctx.self, message),
  setTimer: (timer: unknown, delayUs: number) => schedule(delayUs, ctx.self, -1, timer),
};
const context = ctx as unknown as Context<ProtocolTypes>;

function runTick(slot: number): void {
  for (let id = heads[slot]; id !== 0; id = heads[slot]) {
    const from = rows[4 * id + FROM];
    const input = from < 0 ? { kind: 'timer', timer: payloads[id] } : { kind: 'datagram', from, message: payloads[id] };
    nowUs = rows[4 * id + TIME];
    ctx.self = rows[4 * id + TO];
    heads[slot] = rows[4 * id + NEXT];
    rows[4 * id + NEXT] = firstFree;
    firstFree = id;
    events++;
    states[ctx.self] = machine.handle(states[ctx.self], input as Input<ProtocolTypes>, context);
  }
}

class View {
  readonly address: number;

  constructor(address: number) {
    this.address = address;
  }

  get state(): unknown {
    return states[this.address];
  }
}

const views = Array.from({ length: nodes }, (_, address) => new View(address));
const world = { size: nodes, alive: () => true, process: (address: number) => views[address] } as unknown as World;

for (; ctx.self < nodes; ctx.self++) states.push(machine.start(null, null, context));
let gauges: unknown;
for (let second = 1, tick = 0; second <= seconds; second++) {
  for (; tick < (second * SECOND) >> SHIFT; tick++) runTick(tick & MASK);
  gauges = system.gauges?.(world, null);
}
console.log(`${events.toLocaleString('en')} events, ${JSON.stringify(gauges)}`);
