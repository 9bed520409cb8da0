/** Properties that read anything in any order, for variants of `randomSystem`. */
import * as fc from 'fast-check';
import { hashText } from '../../../../sim/base/hash.ts';
import { copyView } from '../../../../sim/contract/copy-view.ts';
import type { Machine, System, World } from '../../../../sim/index.ts';

// biome-ignore lint/suspicious/noExplicitAny: the shape depends on the style
type Data = any;
type Read = (world: World, address: number, judged: Data) => unknown;

const state = (world: World, address: number): Data => world.process(address).state;

export const PUBLIC_FIELDS = Object.keys(copyView({} as never));

const READS: Readonly<Record<string, Read>> = {
  'a number': (world, address) => state(world, address).heard,
  'a flag': (world, address) => state(world, address).spareSet,
  'two fields': (world, address) => [state(world, address).boots, state(world, address).asked],
  'a record': (world, address) => Object.keys(state(world, address).open),
  'a list': (world, address) => state(world, address).timers.length,
  'an optional field': (world, address) => state(world, address).isOdd,
  'whether it has a field': (world, address) => [state(world, address).boots, 'isOdd' in state(world, address)],
  'whether it owns a field': (world, at) => [state(world, at).boots, Object.hasOwn(state(world, at), 'isOdd')],
  'the names of the fields': (world, address) => [state(world, address).boots, Reflect.ownKeys(state(world, address))],
  'a whole state': state,
  'a state by name': (world, address) => (world.named(world.process(address).name) as Data).state.asked,
  ...Object.fromEntries(PUBLIC_FIELDS.map((field): [string, Read] => [field, (world, at) => world.process(at)[field]])),
  'the size': (world) => world.size,
  alive: (world, address) => world.alive(address),
  reachable: (world, address) => world.reachable(0, address),
  'pending operations': (world) => world.pending().length,
  'ended operations': (world) => world.ended().length,
  messages: (world) => world.inFlight().length,
  'the time': (world) => world.nowUs,
  'a number of the judge': (_world, _address, judged) => judged.marks,
  'what the judge knows of effects': (_world, _address, judged) => judged.saves,
  'a collection of the judge': (_world, _address, judged) => [...judged.notes].length,
};

/** Each read may end the check, so what it reads depends on what it has read. */
export const anyProperty = fc.array(fc.tuple(fc.constantFrom(...Object.keys(READS)), fc.nat(5)), {
  minLength: 1,
  maxLength: 3,
});
type Reads = readonly (readonly [string, number])[];

function toProperty(reads: Reads) {
  const check = (world: World, judged: unknown) => {
    let text = '';
    for (const [name, address] of reads) {
      text += JSON.stringify([name, READS[name](world, address % world.size, judged)]);
      if (hashText(text) % 4 === 0) return null;
    }
    return { message: text, processes: [] };
  };
  return { description: '', check };
}

/**
 * - `mutating`: it changes lists in place, which a run that is not strict allows.
 * - `judge with a Map`: not even a strict run can freeze that.
 */
export type Style = 'strict' | 'not strict' | 'mutating' | 'judge with a Map';

/** Adds these properties, and the fields that they read. */
export function withStyle(system: System, style: Style, properties: readonly Reads[]): System {
  const append = (list: Data, item: unknown) => {
    if (list instanceof Map) return list.set(list.size, item);
    return style === 'mutating' ? list.push(item) && list : [...list, item];
  };
  const { machine } = system.roles.peer;
  const extended: Machine<Data> = {
    start: (boot, saved, ctx) => ({ ...machine.start(boot, saved, ctx), timers: [] }),
    handle(before, input, ctx) {
      const { isOdd: _, timers, ...next } = machine.handle(before, input, ctx);
      const isSpare = input.kind === 'timer' && input.timer.kind === 'spare';
      return { ...next, timers: isSpare ? append(timers, 0) : timers, ...(next.heard % 2 === 1 && { isOdd: true }) };
    },
  };
  const judge = {
    ...system.judge,
    init: (world: World) => ({
      ...(system.judge.init(world) as Data),
      saves: 0,
      notes: style === 'judge with a Map' ? new Map() : [],
    }),
    observe(before: Data, seen: Data, world: World) {
      const next = system.judge.observe(before, seen, world) as Data;
      return seen.kind === 'noted' ? { ...next, notes: append(next.notes, seen.note) } : next;
    },
    observeEffect: (judged: Data, _: number, { kind }: Data) =>
      kind === 'save' ? { ...judged, saves: judged.saves + 1 } : judged,
  };
  return {
    ...system,
    roles: { peer: { description: '', machine: extended } },
    judge,
    properties: Object.fromEntries(properties.map((reads, index) => [`property ${index}`, toProperty(reads)])),
  };
}
