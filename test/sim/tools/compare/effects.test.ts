import { expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { compareEffects, findEffectDifferences } from '../../../../sim/tools/compare/effects.ts';
import { loadText } from '../../../support/load-text.ts';
import { changeValues, editSystem } from '../../../support/systems/edit-system.ts';

const { plan } = loadText(
  '{ system: greeters, duration: 3s, nodes: 2, script: { at: 2s, greet: { node: greeter-0, target: 1 } } }',
);
const addField = (kind) => ({ effects: changeValues(kind, (value) => ({ ...value, added: 1 })) });
const longerTimeout = (effect) => (effect.kind === 'request' ? { ...effect, us: effect.us + 1 } : effect);

test.each([
  ['a field of the state', [], { state: (state) => ({ added: 1, ...state }) }],
  ['a field of a timer', [], addField('setTimer')],
  ['a line of the log', [], { effects: (all) => [{ kind: 'note', value: 'hello' }, ...all] }],
  ['a field of a message', ['reply.value.added'], addField('reply')],
  ['a field of a result', ['complete.value.added'], addField('complete')],
  ['a timeout that never expires', ['request.us'], { effects: (all) => all.map(longerTimeout) }],
])('a change of %s keeps the fingerprint, and the effects differ in %j', (_, paths, edit) => {
  const [before, now] = [plan.system, editSystem(plan.system, edit)].map(
    (system) => (observer) => new Simulation({ ...plan, system }, { observer }),
  );
  const lockstep = compareEffects(before, now);
  lockstep.play();
  const { left, right, diverged } = lockstep;
  expect(left.simulation.fingerprint).toBe(right.simulation.fingerprint);
  expect(findEffectDifferences(left, right).map(({ path }) => path)).toEqual(paths);
  expect(diverged).toBe(paths.length > 0);
});
