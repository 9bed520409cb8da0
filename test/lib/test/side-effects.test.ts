/** A property that remembers in a variable of the test must not get a counterexample against a correct system. */
import { expect, test } from 'vitest';
import { chord } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';

const folder = temporaryFolder();
const options = { nodes: 2, config: { idBits: 16 }, duration: '1s', runs: 3 };
const fuzzWith = async (mine: unknown) => (await runFuzz(chord, { ...options, always: { mine } }, folder)).failure;

/** The first peer has another identifier with each seed. */
const idIn = (world) => world.process(0).state.me.id;

function keepsFirstValue() {
  const ids = new Map();
  return (world) => {
    if (!ids.has('first')) ids.set('first', idIn(world));
    return ids.get('first') === idIn(world);
  };
}

function keepsFirstValueInObject() {
  const ids = {};
  return (world) => {
    ids[0] ??= idIn(world);
    return ids[0] === idIn(world);
  };
}

function keepsLastValue() {
  let last: number | undefined;
  return (world) => {
    const before = last ?? idIn(world);
    last = idIn(world);
    return before === last;
  };
}

function keepsAllValues() {
  const ids = new Set();
  return (world) => ids.add(idIn(world)).size === 1;
}

test.each([keepsFirstValue, keepsFirstValueInObject, keepsLastValue, keepsAllValues])(
  'fuzz suspects a property that $name, and names the remedy',
  async (create) => {
    const failure = await fuzzWith(create());
    expect(failure).toMatch(/^The property "mine" seems to have a side effect/);
    expect(failure).toContain('{ init, observe, check }');
    expect(failure).not.toContain('Counterexample');
  },
);

test('fuzz says if a check gives two answers for one world', async () => {
  let isFine = true;
  expect(await fuzzWith(() => (isFine = !isFine))).toContain('two answers');
});

test('the same property passes with a memory, also without a name', async () => {
  const mine = { init: idIn, observe: (id) => id, check: (world, id) => id === idIn(world) };
  expect(await fuzzWith(mine)).toBeNull();
  expect((await runFuzz(chord, { ...options, always: mine }, folder)).failure).toBeNull();
});

test('a true failure keeps its counterexample if the check has a local table, or only collects data', async () => {
  const collected: string[] = [];
  const failure = await fuzzWith((world) => {
    const local = new Map();
    local.set(0, world.seed);
    collected.push(world.seed);
    return local.get(0) !== '2';
  });
  expect(failure).toContain('Counterexample');
});
