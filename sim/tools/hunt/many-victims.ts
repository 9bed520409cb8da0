/** A named fault may hit all processes at once. A protocol may rightly assume fewer, so a failure says when it has many. */
import { allProcesses } from '../../contract/helpers.ts';
import type { System } from '../../contract/system.ts';
import type { World } from '../../contract/world.ts';
import { NAMED } from '../../scenario/language/hunt.ts';
import type { RawMap } from '../../scenario/syntax/raw.ts';
import { Simulation } from '../../simulation/simulation.ts';
import { type StepReader, StepRecorder } from '../../steps/recorder.ts';
import { ENGINE_BUG, type Failure } from '../runs/failure.ts';
import { planFromRaw } from '../runs/run.ts';
import type { HuntBase } from './variation/swarm.ts';

/** So many victims need no note: two faults with one victim each have them too. */
const FEW_VICTIMS = 2;

/** The faults that have any number of victims: what these are then, and how to allow fewer. */
const REMEDIES = [
  {
    name: 'restart',
    condition: 'down',
    remedy: `define membership.mayFail, or write { crash: { nodes: 'any', restart: 'after 5s' } }`,
  },
  { name: 'pause', condition: 'paused', remedy: `write { pause: { nodes: 'any', for: '5s' } }` },
  { name: 'isolate', condition: 'isolated', remedy: `write { isolate: { nodes: 'any', for: '10s' } }` },
];

/** Null if the run has few victims at once up to its failure, or if the user has asked for that many. */
export function describeManyVictims(
  { settings }: HuntBase,
  { scenario, failure: { property, us, event } }: { readonly scenario: RawMap; readonly failure: Failure },
  systems: ReadonlyMap<string, System>,
): string | null {
  const named = REMEDIES.filter(({ name }) => settings.faults?.some((template) => template[NAMED] === name));
  if (named.length === 0 || property === ENGINE_BUG) return null;
  const countsIsolated = named.some(({ name }) => name === 'isolate');
  let most: readonly string[] = [];
  const read: StepReader['read'] = (fact, _step, { world }) => {
    const conditions = fact.what === 'fault' ? listConditions(world, countsIsolated) : [];
    if (conditions.length > most.length) most = conditions;
  };
  const options = { observer: new StepRecorder({ read }), gauges: false, samples: false };
  new Simulation({ ...planFromRaw(scenario, systems), expect: [] }, options).runUntil(us, event);
  const causes = named.filter(({ condition }) => most.includes(condition));
  if (most.length <= FEW_VICTIMS || causes.length === 0) return null;
  const remedies = causes.map(({ name, remedy }) => `${remedy} in place of '${name}'`).join('; and ');
  const conditions = [...new Set(most)].join(' or ');
  return `${most.length} processes were ${conditions} at once. If the protocol assumes fewer, ${remedies}.`;
}

/** One entry for each process that is down, paused or isolated now. */
function listConditions(world: World, countsIsolated: boolean): readonly string[] {
  const processes = allProcesses(world);
  const up = processes.filter(({ status }) => status === 'up');
  return processes.flatMap(({ address, status }) => {
    if (status === 'down' || status === 'paused') return status;
    const isAlone = () => up.every((other) => other.address === address || !world.reachable(address, other.address));
    return countsIsolated && status === 'up' && up.length > 1 && isAlone() ? 'isolated' : [];
  });
}
