/** Settings of news that have no effect, and a cluster that could not start. */
import { allProcesses, counted, type RunWithFaults, type Symptom } from '../../../sim/protocol.ts';
import type { NewsTypes } from '../types.ts';

type Run = RunWithFaults<NewsTypes, unknown>;

export function warnings(run: Run): Symptom[] {
  return [...findIgnoredNodes(run), ...findUnstartedPair(run), ...findIdleStandby(run)];
}

/** A running pair survives the loss of its arbiter, so it is a surprise that it cannot start without it. */
function findUnstartedPair({ world, lastDisturbanceUs }: Run): Symptom[] {
  if (lastDisturbanceUs === null || world.nowUs < world.config.giveUpAfterUs) return [];
  const processes = allProcesses(world);
  const pair = processes.flatMap(({ state, status }) => (status === 'up' && state.role === 'database' ? state : []));
  if (pair.length < 2 || pair.some(({ durable }) => durable.configuration.epoch > 0)) return [];
  // A database may have lost what it saved.
  if (processes.some(({ state }) => state.role === 'arbiter' && state.configuration.epoch > 0)) return [];
  const evidence =
    'Neither database has ever been the primary: the arbiter must confirm the first one, and has not done so.';
  return [{ subject: 'arbiter', evidence, remedy: 'Let the fault begin after the cluster has started.' }];
}

/** A user who adds a standby expects it to take over, which only a trait makes it do. */
function findIdleStandby({ world }: Run): Symptom[] {
  const { databases, traits, takeoverAfterUs } = world.config;
  const [primary, standby] = databases.map(({ name }) => world.named(name));
  if (traits.promotesStandby || !primary || standby?.status !== 'up') return [];
  // Without the arbiter, the trait would not help.
  const arbiter = allProcesses(world).find(({ state, status }) => status === 'up' && state.role === 'arbiter');
  if (arbiter === undefined) return [];
  const isCutOff =
    !world.reachable(primary.address, standby.address) &&
    !world.reachable(primary.address, arbiter.address) &&
    world.reachable(standby.address, arbiter.address);
  const wasDown = primary.stoppedAtUs !== null && primary.startedAtUs - primary.stoppedAtUs > takeoverAfterUs;
  if (primary.status === 'up' && !isCutOff && !wasDown) return [];
  const evidence =
    'The primary database has been unavailable. In this variant, the standby is only a copy and never takes over.';
  return [{ subject: 'standby', evidence, remedy: { 'traits.promotesStandby': 'true' } }];
}

function findIgnoredNodes({ world: { config } }: Run): Symptom[] {
  if (!config.ignoresNodes) return [];
  const evidence = `\`nodes\` has no effect beside config.users: the run starts with ${counted(config.users.length, 'client')}.`;
  const conflict = { ignored: 'nodes', effective: 'config.users' };
  return [{ subject: 'nodes', evidence, remedy: 'Remove one of the two.', conflict }];
}
