/** Counts what the faults of a search reach, as the world shows it. */
import { z } from 'zod';
import { systemsWith } from '../../../../../lib/test/scenario.ts';
import { loadVariations } from '../../../../../lib/test/variations.ts';
import { indices } from '../../../../../sim/base/collections.ts';
import { allProcesses } from '../../../../../sim/contract/helpers.ts';
import { Simulation } from '../../../../../sim/index.ts';
import { defineMachine, defineSystem, SECOND } from '../../../../../sim/protocol.ts';
import { StepRecorder } from '../../../../../sim/steps/recorder.ts';
import { planForSeed } from '../../../../../sim/tools/hunt/variation/swarm.ts';

/** Process 0 leads. It sends a numbered beat to all others, and each notices if one is missing or out of order. */
const machine = defineMachine({
  start(_boot, _saved, ctx) {
    if (ctx.self === 0 && ctx.config.beats) ctx.setTimer({ kind: 'beat' }, SECOND);
    return { leads: ctx.self === 0, beat: 0, isDisturbed: false };
  },
  onTimer(state, { timer }, ctx) {
    for (let to = 1; to < ctx.config.nodes; to++) ctx.send(to, { kind: 'beat', beat: state.beat + 1 });
    ctx.setTimer(timer, SECOND);
    return { ...state, beat: state.beat + 1 };
  },
  onDatagram: (state, { message: { beat } }) => ({
    ...state,
    beat,
    isDisturbed: state.isDisturbed || beat !== state.beat + 1,
  }),
});

export const createSystem = (membership: object = {}) =>
  defineSystem({
    name: 'census',
    settings: z.strictObject({ beats: z.boolean().default(false) }),
    roles: { node: machine, client: machine, server: machine },
    selectors: { leader: ({ state }) => state.leads },
    membership: {
      joinArguments: z.strictObject({ role: z.enum(['node', 'client']).optional() }),
      join: (_world, { role = 'node' }) => ({ role, name: null, host: null, boot: {} }),
      ...membership,
    },
    properties: {
      exists: { description: 'Always true.', check: () => null },
      'one runs': {
        description: 'Some process is up.',
        check: (world) => (allProcesses(world).some(({ status }) => status === 'up') ? null : 'none is up'),
      },
    },
  });

export const ROLES = {
  participants: { n: { role: 'node', count: 3 }, c: { role: 'client', count: 2 }, s: { role: 'server' } },
};

export const loadTest = (options: object, system = createSystem()) => ({
  system,
  base: loadVariations(system, { always: ['exists'], ...options }, Error).base,
});

/** The world right after a fault. */
export interface Sighting {
  /** The addresses of the processes that are not up. */
  readonly stopped: readonly number[];
  /** For each process, the addresses that its packets reach, with its own. */
  readonly reached: readonly (readonly number[])[];
}

/** Plays the first 100 seeds. */
export function takeCensus({ base, system }: ReturnType<typeof loadTest>) {
  return indices(100).map((index) => {
    const plan = planForSeed(base, String(index + 1), systemsWith(system));
    const sightings: Sighting[] = [];
    const read = (fact, _step, { world }) => {
      if (fact.what !== 'fault') return;
      const all = indices(world.size);
      sightings.push({
        stopped: all.filter((address) => world.process(address).status !== 'up'),
        reached: all.map((from) => all.filter((to) => from === to || world.reachable(from, to))),
      });
    };
    const run = new Simulation(plan, { observer: new StepRecorder({ read }), gauges: false, samples: false });
    run.run();
    return { plan, sightings, processes: allProcesses(run.world), lastFaultUs: run.lastDisturbanceUs };
  });
}
