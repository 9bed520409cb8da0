import { expect, test } from 'vitest';
import { liveProcesses } from '../../../lib/protocol.ts';
import { chord } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';

const folder = temporaryFolder();
const run = async (mine) =>
  (await runFuzz(chord, { nodes: 3, duration: '2s', runs: 1, always: { mine } }, folder)).failure;
const counting = (check) => ({ init: () => 0, observe: (count) => count, check });

test.each([
  [/world\.states.*liveProcesses\(world\)/, ({ states }) => states.every(Boolean)],
  [/world\.every.*liveProcesses\(world\)/, (states) => states.every(Boolean)],
  [/world\.results.*resultsOf\(world/, ({ results }) => results?.length > 0],
  [/has read nothing.*gets the world/, (states) => [...states].length > 0],
  [/process\.me\b.*"state\.me"/, (world) => liveProcesses(world).every(({ me }) => me.id < 256)],
  [/state\.next.*only: .*successors/, (world) => world.process(0).state.next.id > 0],
  [/uses the world as a value.*then its memory/, counting((count) => count <= 8)],
  [/\(world, memory\)/, counting((count) => count === 0)],
])('a property that mistakes its argument is told what that has: %s', async (text, mine) => {
  expect(await run(mine)).toMatch(new RegExp(`^The property "mine" has a mistake: .*${text.source}`));
});

test.each([
  ['is false', (world) => world.size > 3],
  ['is async', async (world) => world.size > 0],
  ['is false by its memory', counting((_world, count) => count > 0)],
  ['throws at a field that exists', (world) => world.process(0).state.successors[99].id > 0],
])('a property that %s gets a counterexample', async (_, mine) => {
  expect(await run(mine)).toContain('Counterexample');
});
