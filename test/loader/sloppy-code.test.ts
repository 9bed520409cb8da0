import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as protocol from '../../lib/protocol.ts';
import { simulate } from '../../lib/test.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { runFuzz } from '../support/fuzz.ts';

const folder = temporaryFolder();
const HELPER =
  'exports.set = (object, key, value) => { object[key] = value; }; exports.unset = (object, key) => { delete object[key]; };';
writeFiles(folder, {
  'node_modules/sloppy/index.js': HELPER,
  'node_modules/strict/index.js': `/** A licence. */\n"use strict";\n${HELPER}`,
  'node_modules/outer/index.js': "'use strict'; module.exports = require('sloppy');",
});

let count = 0;

/** A system in a file of its own, with these statements in its functions. */
function define(
  { onTimer = '', start = '', observe = '', check = '' },
  head = "'use strict'; const _ = require('sloppy');",
) {
  const file = `system-${count++}.cjs`;
  const source = `${head}
    exports.define = ({ defineMachine, defineSystem }) => defineSystem({
      name: 'votes',
      roles: { peer: defineMachine({
        start(boot, saved, ctx) { ${start}; ctx.setTimer({ kind: 'tick' }, 1e6); return { vote: { for: null }, list: [1], all: new Map([[1, {}]]) }; },
        onTimer(state, input, ctx) { ${onTimer}; ctx.note('ticks'); return { ...state, drawn: ctx.random.int(1000) }; },
      }) },
      judge: { init: () => ({ notes: 0 }), observe(judged) { ${observe}; return { notes: judged.notes + 1 }; } },
      properties: { fine(world) { ${check}; return world.process(0).state.list.length === 1; } },
    });`;
  writeFiles(folder, { [file]: source });
  return createRequire(import.meta.url)(join(folder, file)).define(protocol);
}

const play = (system, more = {}) =>
  simulate(system, { nodes: 2, duration: '3s', expect: { fine: 'always' }, ...more }).finish();

test.each([
  { onTimer: "_.set(state, 'added', 1)" },
  { onTimer: "_.set(state.vote, 'for', 1)" },
  { onTimer: "_.unset(state.vote, 'for')" },
  { onTimer: '_.set(state.list, 1, 2)' },
  { onTimer: "_.set(state.all.get(1), 'for', 1)" },
  { onTimer: "_.set(input.timer, 'kind', 'tock')" },
  { onTimer: "_.set(ctx.config, 'nodes', 1)" },
  { start: "_.set(boot, 'name', 1)" },
  { observe: "_.set(judged, 'notes', 7)" },
  { check: "_.set(world.process(0).state.vote, 'for', 1)" },
])('a write of a package that is not strict is a mutation: %j', (parts) => {
  expect(() => play(define(parts))).toThrow(/threw.*: Cannot .* of a read only object/);
});

test.each([
  ["the user's own file", 'const _ = { set(object, key, value) { object[key] = value; } };'],
  ['a package of a package', "'use strict'; const _ = require('outer');"],
  ['a function that returns false', "'use strict'; const _ = { set: (...all) => Reflect" + '.set(...all) };'],
])('so is a write in %s', (_, head) => {
  expect(() => play(define({ onTimer: "_.set(state.vote, 'for', 1)" }, head))).toThrow(/'for' of a read only/);
});

test("fuzz names the rule and the user's line", async () => {
  const system = define({ onTimer: "_.set(state.vote, 'for', 1)" });
  const { failure } = await runFuzz(system, { nodes: 2, runs: 1, always: ['fine'] }, folder);
  expect(failure).toMatch(/no mutation.*system-\d+\.cjs:6/s);
});

test('a write to a copy is none, and the run has the same draws and effects as without checking', () => {
  const system = define({ onTimer: "const copy = structuredClone(state); _.set(copy.vote, 'for', 1); state = copy" });
  const copying = define({
    onTimer: "const vote = { ...state.vote }; _.set(vote, 'for', 1); state = { ...state, vote }",
  });
  for (const each of [system, copying]) {
    const [strict, plain] = [play(each), play(each, { strict: false })];
    expect(strict.nodes.map(({ state }) => state.drawn)).toEqual(plain.nodes.map(({ state }) => state.drawn));
    expect([strict.simulation.judged, strict.failures]).toEqual([{ notes: 2 }, []]);
  }
});

test('a system with only strict code does not pay for the search', () => {
  const system = define({}, "'use strict'; const _ = require('strict');");
  play(system);
  expect(system.warningLog.hasSloppyCode).toBe(false);
});
