/** The possible moves in a state of the model, and the states that they lead to. */
import type { Address } from '../contract/protocol-types.ts';
import { SetupError } from '../contract/system.ts';
import { FAULTS } from '../faults/kinds.ts';
import type { Action, Selector, SourceLocation } from '../scenario/plan.ts';
import { enumerateChoices, type ScriptedRandom } from './choices.ts';
import { type ModelContext, StateBuilder } from './machine.ts';
import { type ModelMessage, type ModelProcess, type ModelState, stateHash } from './state.ts';
import { ModelWorld } from './world.ts';

/** An action of the scenario, which can happen once, at any time. */
export interface ModelAction {
  readonly label: string;
  readonly action: Action;
  readonly place: SourceLocation | null;
}

export interface Bounds {
  /** How often each kind of timer of each process may fire. */
  readonly rounds: number;
}

export interface Model extends ModelContext {
  readonly actions: readonly ModelAction[];
  readonly bounds: Bounds;
  /** Whether processes that crashed may start again. */
  readonly restarts: boolean;
}

export type Move =
  /** Indices refer to the lists of the state. */
  | { readonly kind: 'deliver' | 'lose' | 'duplicate'; readonly message: number }
  | { readonly kind: 'fire'; readonly address: Address; readonly timer: number }
  /** A request fails because it cannot be answered any more. */
  | { readonly kind: 'fail'; readonly request: number }
  /** A request times out although it could still be answered. */
  | { readonly kind: 'timeout'; readonly request: number }
  | { readonly kind: 'act'; readonly act: number; readonly on: readonly Address[] }
  | { readonly kind: 'restart'; readonly address: Address };

export function enabledMoves(at: ModelState, model: Model): readonly Move[] {
  const { messages, requests, processes, left } = at;
  const udp = model.plan.network.requests.transport === 'udp';
  const moves: Move[] = messages.map((_, message) => ({ kind: 'deliver', message }));
  requests.forEach(({ failure }, request) => {
    if (failure !== null) moves.push({ kind: 'fail', request });
    else if (left.timeouts > 0) moves.push({ kind: 'timeout', request });
  });
  for (const { address, status, timers, fired } of processes) {
    if (status === 'down' && model.restarts) moves.push({ kind: 'restart', address });
    timers.forEach(({ timer }, index) => {
      if ((fired[timer.kind] ?? 0) < model.bounds.rounds) moves.push({ kind: 'fire', address, timer: index });
    });
  }
  for (const act of left.actions)
    for (const on of possibleTargets(model.actions[act].action, at, model)) moves.push({ kind: 'act', act, on });
  messages.forEach(({ kind }, message) => {
    // TCP sends lost messages again.
    if (left.losses > 0 && (kind === 'datagram' || udp)) moves.push({ kind: 'lose', message });
    if (left.duplicates > 0 && kind === 'datagram') moves.push({ kind: 'duplicate', message });
  });
  return moves;
}

/** The options that limit how often something may happen on a path. */
export type Budget = 'rounds' | 'losses' | 'duplicates' | 'timeouts';

/** The budgets that rule out a move in this state. */
export function exhaustedBudgets({ messages, requests, processes, left }: ModelState, model: Model): readonly Budget[] {
  const udp = model.plan.network.requests.transport === 'udp';
  const hasDatagram = messages.some(({ kind }) => kind === 'datagram');
  const isSpent = ({ timers, fired }: ModelProcess) =>
    timers.some(({ timer }) => (fired[timer.kind] ?? 0) >= model.bounds.rounds);
  const budgets: Budget[] = [];
  if (processes.some(isSpent)) budgets.push('rounds');
  if (left.losses === 0 && (udp ? messages.length > 0 : hasDatagram)) budgets.push('losses');
  if (left.duplicates === 0 && hasDatagram) budgets.push('duplicates');
  if (left.timeouts === 0 && requests.some(({ failure }) => failure === null)) budgets.push('timeouts');
  return budgets;
}

/** The next states after a move: one for each possible random draw. */
export function successorStates(at: ModelState, move: Move, model: Model) {
  return enumerateChoices((random) => {
    const draft = new StateBuilder(at, model, random);
    carryOut(draft, move, model, random);
    return draft.state;
  }, stateHash);
}

function carryOut(draft: StateBuilder, move: Move, model: Model, random: ScriptedRandom): void {
  const { state } = draft;
  switch (move.kind) {
    case 'deliver':
      deliver(draft, state.messages[move.message], true);
      return;
    case 'duplicate':
      draft.change(({ left }) => ({ left: { ...left, duplicates: left.duplicates - 1 } }));
      deliver(draft, state.messages[move.message], false);
      return;
    case 'lose': {
      const lost = state.messages[move.message];
      draft.change(({ messages, left, requests }) => ({
        messages: messages.filter((each) => each !== lost),
        left: { ...left, losses: left.losses - 1 },
        requests:
          lost.kind === 'datagram'
            ? requests
            : requests.map((each) => (each.id === lost.id ? { ...each, failure: 'timeout' as const } : each)),
      }));
      return;
    }
    case 'fire': {
      const process = state.processes[move.address];
      const { timer } = process.timers[move.timer];
      const fired = { ...process.fired, [timer.kind]: (process.fired[timer.kind] ?? 0) + 1 };
      const timers = process.timers.toSpliced(move.timer, 1);
      draft.put({ ...process, timers, fired });
      draft.deliverInput(move.address, { kind: 'timer', timer });
      return;
    }
    case 'fail':
    case 'timeout': {
      const request = state.requests[move.request];
      draft.change(({ requests, left }) => ({
        requests: requests.filter((each) => each !== request),
        left: move.kind === 'timeout' ? { ...left, timeouts: left.timeouts - 1 } : left,
      }));
      const { from, to, tag } = request;
      draft.deliverInput(from, { kind: 'failure', to, reason: request.failure ?? 'timeout', tag });
      return;
    }
    case 'restart':
      restart(draft, move.address, random);
      return;
    case 'act':
      draft.change(({ left }) => ({ left: { ...left, actions: left.actions.filter((each) => each !== move.act) } }));
      try {
        applyAction(draft, model.actions[move.act], move, random);
      } catch (error) {
        if (error instanceof SetupError) error.place = model.actions[move.act].place;
        throw error;
      }
  }
}

function deliver(draft: StateBuilder, message: ModelMessage, takesIt: boolean): void {
  if (takesIt) draft.change(({ messages }) => ({ messages: messages.filter((each) => each !== message) }));
  const { from, to } = message;
  switch (message.kind) {
    case 'datagram':
      draft.deliverInput(to, { kind: 'datagram', from, message: message.message, group: message.group });
      return;
    case 'request': {
      const request = draft.state.requests.find(({ id }) => id === message.id);
      if (request !== undefined) draft.putRequest({ ...request, heldBy: draft.state.processes[to].incarnation });
      draft.deliverInput(to, { kind: 'request', from, id: message.id, message: message.message });
      return;
    }
    case 'reply': {
      const request = draft.state.requests.find(({ id }) => id === message.id);
      if (request === undefined) return;
      draft.change(({ requests }) => ({ requests: requests.filter((each) => each !== request) }));
      draft.deliverInput(to, { kind: 'reply', from, message: message.message, tag: request.tag });
    }
  }
}

function restart(draft: StateBuilder, address: Address, random: ScriptedRandom): void {
  const { membership } = draft.context.plan.system;
  const view = draft.world.process(address);
  const boot = membership.reboot === undefined ? view.boot : membership.reboot(draft.world, view, random);
  draft.put({ ...draft.state.processes[address], boot });
  draft.start(address);
}

function applyAction(
  draft: StateBuilder,
  { action }: ModelAction,
  { act, on }: Move & { kind: 'act' },
  random: ScriptedRandom,
): void {
  const { system } = draft.context.plan;
  switch (action.kind) {
    case 'join': {
      const spec = system.membership.join(draft.world, action.arguments, random);
      if (spec !== null) draft.start(draft.spawn(spec));
      return;
    }
    case 'operation': {
      const spec = system.operations[action.name];
      const [issuer] = on;
      const draw = {
        world: draft.world,
        judged: draft.state.judged,
        issuer,
        random,
        index: (n: number) => random.int(n),
      };
      const operation = spec.make(action.arguments, draw);
      if (operation !== null) draft.issue(spec, operation, issuer, act);
      return;
    }
    default: {
      const { explored } = FAULTS[action.kind];
      for (const address of on) {
        if (explored === 'crash') draft.end(address, 'down');
        else if (explored === 'restart') restart(draft, address, random);
        else draft.deliverInput(address, { kind: 'leave' });
      }
    }
  }
}

/** The processes that an action can affect now: one list for each possible choice. */
function possibleTargets(action: Action, at: ModelState, model: Model): readonly (readonly Address[])[] {
  const world = new ModelWorld(at, model.plan, model.nowUs);
  const { selectors = {} } = model.plan.system;
  const selects = (name: string, address: Address) =>
    Object.hasOwn(selectors, name) && world.alive(address) && selectors[name](world.process(address));
  switch (action.kind) {
    case 'join':
      return [[]];
    case 'operation': {
      const spec = model.plan.system.operations[action.name];
      return resolveSelector(action.node, at, 'up', selects).filter(
        ([issuer]) => issuer !== undefined && (spec.issuable?.(world.process(issuer)) ?? true),
      );
    }
    default: {
      const { explored } = FAULTS[action.kind];
      if (explored === undefined || !('who' in action)) return [];
      const mayFail = (address: Address) =>
        !('guard' in action && action.guard) || (model.plan.system.membership.mayFail?.(world, address) ?? true);
      return resolveSelector(action.who, at, explored === 'restart' ? 'down' : 'up', selects).filter((on) =>
        on.every(mayFail),
      );
    }
  }
}

/** `any` gives one list for each process. Other selectors give one list of all that match. */
function resolveSelector(
  selector: Selector,
  { processes }: ModelState,
  status: 'up' | 'down',
  selects: (name: string, address: Address) => boolean,
): readonly (readonly Address[])[] {
  const candidates = processes.filter((process) => process.status === status);
  if (selector.some((term) => term.kind === 'any')) return candidates.map(({ address }) => [address]);
  const meant = candidates.filter(({ address, name, role, host }) =>
    selector.some((term) => {
      if (term.kind === 'range') return term.from <= address && address <= term.to;
      if (term.kind !== 'name') return term.kind === 'all';
      return [name, host, role, String(address)].includes(term.name) || selects(term.name, address);
    }),
  );
  return meant.length === 0 ? [] : [meant.map(({ address }) => address)];
}
