/** Simulates nodes that run a few lines of code with sockets. */
import { hosted } from '../../../lib/hosted.ts';
import { defineSystem, settings, z } from '../../../lib/protocol.ts';
import { Simulation } from '../../../sim/index.ts';
import { planFromRaw } from '../../../sim/tools/runs/run.ts';

const system = defineSystem({
  name: 'sockets',
  roles: { n: hosted(new URL('../hosted/javascript/inside/sockets/testdata/node.ts', import.meta.url)) },
  settings: settings({ code: z.array(z.string()).default([]) }),
});

/** @param code for `n-0`, `n-1` and so on. */
export function planSockets(code: readonly string[], more = {}) {
  const defaults = { nodes: code.length, duration: '30m', strict: true, network: { latency: '10ms' } };
  return planFromRaw({ system: 'sockets', config: { code }, ...defaults, ...more }, new Map([['sockets', system]]));
}

/** Runs to the end. @returns what each node has seen since its last start. */
export function finishSockets(simulation: Simulation): unknown[][] {
  simulation.runUntil(Infinity);
  const { world, contractViolation } = simulation;
  if (contractViolation) throw new Error(contractViolation.message);
  return Array.from({ length: world.size }, (_, address) => {
    const { view, uncaughtError } = world.process(address).state;
    if (uncaughtError !== null) throw new Error(uncaughtError);
    return view;
  });
}

export const runSockets = (code: readonly string[], more = {}) =>
  finishSockets(new Simulation(planSockets(code, more)));
