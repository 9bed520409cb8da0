/**
 * Walks through the model, one move at a time. An answer has the parts of the state that changed.
 *
 *     > start losses: 1     the first state, with these bounds
 *     > moves               all that can happen now
 *     > take crashes        the first move with these words
 *     > 0: ask 1; exit      the process 0 does this
 *     > world               what a property sees
 */
import { parse } from 'yaml';
import { SetupError } from '../../../../sim/index.ts';
import { findDifferences } from '../../../../sim/tools/compare/differences.ts';
import { CheckError } from '../../../../sim/tools/model-check/check-error.ts';
import { ScriptedRandom } from '../../../../sim/tools/model-check/choices.ts';
import { StateBuilder } from '../../../../sim/tools/model-check/machine.ts';
import { moveText } from '../../../../sim/tools/model-check/move-text.ts';
import {
  dropUndeliverable,
  enabledMoves,
  type Model,
  successorStates,
} from '../../../../sim/tools/model-check/moves.ts';
import { buildModel } from '../../../../sim/tools/model-check/start.ts';
import type { ModelState } from '../../../../sim/tools/model-check/state.ts';
import { ModelWorld } from '../../../../sim/tools/model-check/world.ts';
import { inLine, linesOf } from '../../../support/lines-of.ts';
import { loadText, SYSTEMS } from '../../../support/load-text.ts';
import { testTranscripts } from '../../../support/transcripts.ts';
import { stubs } from './stubs.ts';

const systems = new Map([...SYSTEMS, ['stubs', stubs]]);
const USUAL = { rounds: 1, losses: 0, duplicates: 0, timeouts: 0, afterUs: 0 };

function changes(before: ModelState, next: ModelState): readonly string[] {
  const parts = findDifferences(before, next, Infinity).map(({ path }) => {
    const keys = path.split('.');
    return keys.slice(0, keys[0] === 'processes' ? 3 : 1).join('.');
  });
  return [...new Set(parts)].map((part) => {
    if (part === 'judged') return `judged: ${inLine((next.judged as []).slice((before.judged as []).length))}`;
    return `${part}: ${inLine(part.split('.').reduce<unknown>((value, key) => (value as never)[key], next))}`;
  });
}

function stepsFrom(before: ModelState, model: Model) {
  return enabledMoves(before, model).flatMap((move) =>
    successorStates(before, move, model).results.map((next) => ({
      next,
      text: moveText({ before, move, after: next }, model),
    })),
  );
}

function worldLines(world: ModelWorld): readonly string[] {
  const { nowUs, seed, config, size } = world;
  const alive = [0, 1, 9].map((address) => world.alive(address));
  const [named, unknown] = [world.named('stub-1'), world.named('unknown')];
  const [inFlight, pending, ended] = [world.inFlight(), world.pending(), world.ended()];
  const head = { nowUs, seed, config, size, alive, reachable: world.reachable(), named, unknown };
  return [inLine(head), ...Object.entries({ inFlight, pending, ended }).flatMap(([name, all]) => linesOf(name, all))];
}

testTranscripts('test/sim/tools/model-check/testdata/walks', (text) => {
  const { plan } = loadText(text, { systems });
  let model: Model;
  let state: ModelState;
  const goTo = (next: ModelState) => {
    const lines = changes(state, next);
    state = next;
    return lines;
  };
  const answer = (word: string, rest: string): readonly string[] => {
    if (word === 'start') {
      ({
        model,
        starts: [state],
      } = buildModel(plan, { ...USUAL, ...parse(`{ ${rest} }`) }));
      return [inLine({ acts: model.actions.map(({ label }) => label).slice(0, 9) })];
    }
    if (word === 'state') return Object.entries(state).flatMap(([key, part]) => linesOf(key, part));
    if (word === 'world') return worldLines(new ModelWorld(state, plan, model.nowUs));
    if (word === 'moves') return stepsFrom(state, model).map((step) => step.text);
    if (word === 'take') {
      const step = stepsFrom(state, model).find((each) => each.text.includes(rest));
      if (step === undefined) throw new Error(`no move has "${rest}"`);
      return [step.text, ...goTo(step.next)];
    }
    const draft = new StateBuilder(state, model, new ScriptedRandom([]));
    draft.deliverInput(Number.parseInt(word, 10), {
      kind: 'operation',
      id: -1,
      operation: { kind: 'do', what: rest } as never,
    });
    return goTo(dropUndeliverable(draft.state, model));
  };
  return (question) => {
    const [word, ...rest] = question.split(' ');
    try {
      return answer(word, rest.join(' '));
    } catch (error) {
      if (error instanceof SetupError) return [`${inLine(error.place)}: ${error.message}`];
      if (error instanceof CheckError) return [`${error.name}: ${error.message}`];
      throw error;
    }
  };
});
