import { expect, test } from 'vitest';
import { defineMachine, defineSystem, localProperty, SECOND } from '../../../lib/protocol.ts';
import { chord } from '../../../lib/systems.ts';
import { withChecks } from '../../../lib/test/checks.ts';
import { simulate } from '../../../lib/test.ts';
import { guardForPlan } from '../../../sim/contract/planned-code.ts';

/** Its count is 1 from 1s to 2s. */
const peer = defineMachine({
  start(_boot, _saved, ctx) {
    for (const id of [1, 2]) ctx.setTimer({ kind: 'tick' }, id * SECOND, id);
    return { count: 0 };
  },
  onTimer: ({ count }) => ({ count: count + 1 }),
});
const check = (world) => world.process(0).state.count !== 1;
const never = () => false;
const old = { description: '', check: () => true, checkFully: () => true, touchedBy: never };
const define = (properties) => defineSystem({ name: 'counter', roles: { peer }, properties });
const { old: defined } = define({ old }).properties;

test.each([
  ['a property of another system', define({ mine: { ...defined, check } })],
  ['a property beside it', define({ mine: { ...old, check }, old })],
  ['a local property', define({ mine: { ...localProperty('', () => null, never), check } })],
  ['a property, after defineSystem', { ...define({ old }), properties: { mine: { ...defined, check } } }],
  ['a property, in a test', withChecks(define({}), [{ mine: { ...defined, check } }])],
])('a copy of %s is checked for what its own check reads', (_, system) => {
  const { failures } = simulate(system, { nodes: 1, duration: '5s', expect: { mine: 'always' } }).finish();
  expect(failures).toHaveLength(1);
});

test('a copy keeps the parts that were written for its check', () => {
  const keys = chord.properties['keys in place'];
  const { properties } = guardForPlan({
    ...withChecks(chord, [{ local: localProperty('', () => null, never) }]),
    name: 'mine',
  });
  expect([properties['keys in place'].touchedBy, properties.local.touchedBy]).not.toContain(undefined);
  const own = define({ renamed: { ...keys, description: 'Another.' }, both: { ...keys, check, touchedBy: never } });
  expect([own.properties.renamed.touchedBy, own.properties.both.touchedBy]).not.toContain(undefined);
  expect(define({ mine: { ...defined, check } }).properties.mine.checkFully).toBeUndefined();
});
