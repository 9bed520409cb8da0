/** Texts for the moves of a path. */
import type { Kinded } from '../contract/protocol-types.ts';
import { FAULTS } from '../faults/kinds.ts';
import { nameOf, type TextContext, valueText } from '../steps/words.ts';
import type { Model } from './moves.ts';
import type { PathStep } from './search.ts';
import { ModelWorld } from './world.ts';

export function moveText({ before, move, after }: PathStep, model: Model): string {
  const { plan, nowUs } = model;
  const context: TextContext = { system: plan.system, world: new ModelWorld(after, plan, nowUs) };
  const name = (address: number) => nameOf(address, context);
  switch (move.kind) {
    case 'deliver':
    case 'duplicate':
    case 'lose': {
      const { kind, from, to, message } = before.messages[move.message];
      const verb = { datagram: 'tells', request: 'asks', reply: 'answers' }[kind];
      const exchange = `${name(from)} ${verb} ${name(to)}: ${valueText('message', message, context)}`;
      return move.kind === 'lose'
        ? `lost: ${exchange}`
        : move.kind === 'duplicate'
          ? `${exchange} (first of two copies)`
          : exchange;
    }
    case 'fire': {
      const { timer } = before.processes[move.address].timers[move.timer];
      return `${name(move.address)}: ${valueText('timer', timer, context)}`;
    }
    case 'fail':
    case 'timeout': {
      const { from, to, failure } = before.requests[move.request];
      return `${name(from)} gets no answer from ${name(to)} (${failure ?? 'timeout'})`;
    }
    case 'restart':
      return `${name(move.address)} starts again`;
    case 'act':
      return actText(move.act, move.on, { before, move, after }, model, context);
  }
}

function actText(
  act: number,
  on: readonly number[],
  { before, after }: PathStep,
  model: Model,
  context: TextContext,
): string {
  const { action, label } = model.acts[act];
  const names = on.map((address) => nameOf(address, context));
  switch (action.kind) {
    case 'join':
      return `${
        after.processes
          .slice(before.processes.length)
          .map(({ name }) => name)
          .join(', ') || 'no process'
      } joins`;
    case 'operation': {
      const issued = after.operations.find(({ record }) => record.id === act)?.record.operation;
      return `${names.join(', ')} is asked: ${issued === undefined ? action.name : valueText('operation', issued as Kinded, context)}`;
    }
    default: {
      const { explored } = FAULTS[action.kind];
      if (explored === 'crash') return `${names.join(', ')} crashes`;
      return explored === 'leave' ? `${names.join(', ')} is asked to leave` : label;
    }
  }
}
