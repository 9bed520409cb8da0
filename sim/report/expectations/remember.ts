import type { Simulation } from '../../simulation/simulation.ts';

interface Memory {
  /** The plan and the position of the run for which the values hold. */
  readonly plan: Simulation['plan'];
  readonly position: string;
  readonly values: Map<string, unknown>;
}

const memories = new WeakMap<Simulation, Memory>();

/**
 * Computes a value once for each position of a run. This is for verdicts that must simulate further
 * events, because the UIs ask for all verdicts in each frame.
 * @param key names the value among all that callers remember for this run.
 */
export function rememberFor<Value>(simulation: Simulation, key: string, compute: () => Value): Value {
  const { values } = findMemory(simulation);
  if (!values.has(key)) values.set(key, compute());
  return values.get(key) as Value;
}

function findMemory(simulation: Simulation): Memory {
  const { plan, fingerprint, nowUs, finished } = simulation;
  const position = `${fingerprint} ${nowUs} ${finished}`;
  const known = memories.get(simulation);
  if (known?.plan === plan && known.position === position) return known;
  const memory = { plan, position, values: new Map<string, unknown>() };
  memories.set(simulation, memory);
  return memory;
}
