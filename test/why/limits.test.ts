/** What "why?" says about unusual failures, and when it cannot know. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lock } from '../../docs/examples/lock/lock.ts';
import { simulate } from '../../lib/test.ts';
import { defineMachine, defineSystem, SECOND, Simulation, type System, settings } from '../../sim/index.ts';
import { minimizeSubset } from '../../sim/why/causes.ts';
import { explain } from '../../sim/why/explain.ts';
import { runToCompletion } from '../../sim/why/question.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { explained, LOCK, planIn, questionIn, systems } from '../support/sim/why.ts';

/** Tells its question to the next peer, waits for its echo without a time-out, and throws after a restart. */
const echo = defineSystem({
  name: 'echo',
  roles: {
    peer: defineMachine({
      start(_boot, saved, ctx) {
        if (saved !== null) throw new Error('not again');
        ctx.save(true);
        return -1;
      },
      onOperation(_state, { id }, ctx) {
        ctx.send(1, { kind: 'call' });
        return id;
      },
      onDatagram(state, { from, message }, ctx) {
        if (message.kind === 'call') ctx.send(from, { kind: 'echo' });
        else ctx.complete(state as number, { kind: 'heard' });
        return state;
      },
    }),
  },
  operations: { call: { description: 'Calls.', arguments: settings({}), make: () => ({ kind: 'call' }) } },
  properties: {
    impossible: { description: 'Never true.', check: () => 'it cannot be' },
    'one is up': { description: 'One of the first two runs.', check: (world) => world.alive(0) || world.alive(1) },
    'all are up': {
      description: 'The first three run.',
      check: (world) => [0, 1, 2].every((each) => world.alive(each)),
    },
  },
}) as unknown as System;

const folder = temporaryFolder();
const CALL = 'script: { at: 2s, call: { node: peer-0 } }';
const CRASHES = 'faults: [ { at: 1s, crash: peer-0 }, { at: 1.5s, crash: peer-1 }, { at: 2s, crash: peer-2 } ]';

test.each([
  ['never answered', `${CALL}\nnetwork: { links: [ { from: peer-1, to: peer-0, loss: 99% } ] }`, '0'],
  ['its process ended', `${CALL}\nfaults: { at: 2.07s, crash: peer-0 }`, '0'],
  ['a right answer', CALL, '0'],
  ['false from the start', 'expect: { impossible: always }', 'impossible'],
  ['needs both', `${CRASHES}\nexpect: { one is up: always }`, 'one is up'],
  [
    'a deadline that each misses',
    `${CRASHES}\nexpect: { all are up: stable within 3s of the last fault }`,
    'all are up',
  ],
  ['a broken rule', 'faults: { at: 1s, crash: { nodes: any, restart: after 1s } }', 'no exception'],
  ['faults by rate', 'faults: { rate: 1/s, crash: any }\nexpect: { one is up: always }', 'one is up'],
  ['churn', 'churn: { crashes: 1/s, joins: 1/s }\nexpect: { one is up: always }', 'one is up'],
  [
    'a change by hand',
    'faults: { after-event: 4, crash: peer-2 }\nscript: { at: 2s, call: { node: peer-0 } }\nexpect: { all are up: always }',
    'all are up',
  ],
])('%s', async (name, scenario, what) => {
  const file = join(folder, 'echo.yaml');
  writeFileSync(file, `system: echo\nduration: 10s\nnodes: 3\n${scenario}\n`);
  const { out, err } = await sim(['why', file, what], { systems: new Map([['echo', echo]]) });
  await expect((err + out).replace(/\(start\s[^)]*\)/, '(…)')).toMatchFileSnapshot(
    `limits/${name.replaceAll(' ', '-')}.txt`,
  );
});

const CAUSE = 'Without "pause peer-1 for 3s" at 37.5s, it would not have happened.';

test('each explanation begins with the one before, and the first needs no re-run', async () => {
  const plan = planIn(LOCK);
  let asked = 0;
  const work = explain(plan, await questionIn(plan), () => ++asked > 0);
  expect([work.next().value?.sentences[0], asked]).toEqual([
    { text: 'peer-1 and peer-2 both hold the lock.', processes: [1, 2] },
    0,
  ]);
  const later = [...work].flatMap((each) => each?.sentences.at(-1)?.text ?? []);
  expect(later).toEqual([CAUSE, '2.5s of it would have done no harm.']);
});

test('a fault of that length does no harm', () => {
  const run = new Simulation(planIn(LOCK, ['faults.1.pause.for=2.5s']));
  run.runUntil(50 * SECOND);
  expect(run.watches[0].firstViolation).toBeNull();
});

test('without time it says so, and claims nothing', async () => {
  const plan = planIn(LOCK);
  const { sentences, isFinal } = explained(plan, await questionIn(plan), 1);
  expect([sentences.slice(2), isFinal]).toEqual([
    [{ text: 'There was no time to try everything.', processes: [] }],
    true,
  ]);
});

test('a test gets the same sentences, and none while nothing has failed', () => {
  const run = simulate(lock, readFileSync(LOCK, 'utf8'));
  expect(run.runUntil('30s').why()).toBe('');
  expect(run.finish().why().split('\n')).toContain(CAUSE);
});

test('the report ends with the command, and its JSON has the entries that take the cause away', async () => {
  const run = (...args: string[]) => sim(args, { systems, env: { INIT_CWD: process.cwd() } });
  expect((await run(LOCK)).out).toMatch(/\nWhy\? .* why docs\S+lock.yaml --seed 1 'one holder'\n$/);
  const [{ text, faults }] = JSON.parse((await run('why', LOCK, '--json')).out).causes;
  const file = join(folder, 'without.yaml');
  writeFileSync(file, readFileSync(LOCK, 'utf8').replace('expect:', `  - ${JSON.stringify(faults[0])}\nexpect:`));
  const { out, code } = await run(file);
  expect([text, code, out.includes('Why?')]).toEqual([CAUSE, 0, false]);
});

test('three items among a thousand cost few tries', () => {
  let tries = 0;
  const all = Array.from({ length: 1000 }, (_, index) => index);
  const found = minimizeSubset(all, function* (kept) {
    tries++;
    yield;
    return [0, 500, 999].every((each) => kept.includes(each));
  });
  expect(runToCompletion(found)).toEqual([0, 500, 999]);
  expect(tries).toBeLessThan(70);
});
