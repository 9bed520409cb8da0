/** The operations and protocol steps that a script asks for. */
import type { ProtocolTypes } from '../../contract/protocol-types.ts';
import type { Action } from '../../scenario/plan.ts';
import type { Engine } from '../engine.ts';
import type { ProcessRecord } from '../processes/process-record.ts';
import { resolve } from '../processes/selection.ts';
import { type FaultTally, NO_MATCH, noteImpossible } from './fault-tally.ts';
import { isNamed, narrowToClients } from './script-clients.ts';

type OperationAction = Extract<Action, { kind: 'operation' }>;

/**
 * Draws the clients that the script leaves open, and the file of a common request.
 * @param index that of the action's tally. It names the stream, so that all systems get the same request.
 */
export function drawOperation<P extends ProtocolTypes>(
  action: OperationAction,
  index: number,
  engine: Engine<P>,
): OperationAction {
  if (!action.isCommon)
    return { ...action, node: narrowToClients(action.node, engine.plan.system.operations[action.name], engine) };
  const { requests } = engine.environment.workloads;
  const random = engine.streams.named(`scripted request ${index}`);
  const args = requests.drawFile(action, (n) => random.int(n));
  return { ...action, arguments: args, node: requests.drawPeers(action.node, random) };
}

/** @returns how many operations have begun. */
export function issueOperations<P extends ProtocolTypes>(
  action: OperationAction,
  tally: FaultTally,
  engine: Engine<P>,
): number {
  const issuers = engine.recordOrReplayProcesses(resolve(action.node, engine.members, engine.streams.faults));
  // A name that matches nothing is the scenario's mistake. If all processes are down, `any` has lost its clients.
  const isUnserved = issuers.length === 0 && !isNamed(action.node) && !engine.plan.system.operations[action.name].step;
  if (isUnserved) engine.environment.workloads.unserved.addWithoutClient(action.name, action.node);
  let issued = 0;
  for (const address of issuers) if (issueAt(engine.processes[address], action, tally, engine)) issued++;
  if (issued === 0 && tally.why === null) noteImpossible(tally, NO_MATCH, isUnserved ? { isUnserved } : {});
  return issued;
}

function issueAt<P extends ProtocolTypes>(
  issuer: ProcessRecord<P>,
  action: OperationAction,
  tally: FaultTally,
  engine: Engine<P>,
): boolean {
  const { plan, members, world, judgeState, streams } = engine;
  const { name, arguments: args, isCommon } = action;
  const { address, live } = issuer;
  const call = isCommon ? engine.environment.workloads.requests.announce(action, args) : undefined;
  if (call === null) return noteImpossible(tally, 'no file had been published');
  const spec = plan.system.operations[name];
  if (!live || spec.issuable?.(issuer) === false || (isCommon && spec.isReady?.(issuer) === false)) {
    const why = live ? `${issuer.name} cannot do that now` : `${issuer.name} was not running`;
    const isRefusal = live ? spec.users?.(issuer) !== false : members.selfExited.includes(address);
    const isUnserved = spec.step !== true;
    if (isUnserved) engine.environment.workloads.unserved.add(name, issuer);
    return noteImpossible(tally, why, { isRefusal, isUnserved });
  }
  const index = (n: number) => streams.faults.int(n);
  const draw = { world, judged: judgeState, issuer: address, random: streams.faults, index };
  const operation = engine.recordOrReplay(`question ${address}`, spec.make(args, draw));
  if (operation === null) return noteImpossible(tally, 'no operation was possible');
  engine.operations.issue(spec, operation, address, true, call);
  return true;
}
