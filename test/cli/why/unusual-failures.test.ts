/** What "why?" says about unusual failures. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defineMachine, defineSystem, type System, settings } from '../../../sim/index.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { LOCK, systems } from '../../support/sim/why.ts';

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
    `testdata/unusual-failures/${name.replaceAll(' ', '-')}.txt`,
  );
});

const CAUSE = 'Without "pause peer-1 for 3s" at 37.5s, it would not have happened.';

test('the report ends with the command, and its JSON has the entries that take the cause away', async () => {
  const run = (...args: string[]) => sim(args, { systems, env: { INIT_CWD: process.cwd() } });
  expect((await run(LOCK)).out).toMatch(/\nWhy\? .* why docs\S+lock.yaml --seed 1 'one holder'\n$/);
  const [{ text, faults }] = JSON.parse((await run('why', LOCK, '--json')).out).causes;
  const file = join(folder, 'without.yaml');
  writeFileSync(file, readFileSync(LOCK, 'utf8').replace('expect:', `  - ${JSON.stringify(faults[0])}\nexpect:`));
  const { out, code } = await run(file);
  expect([text, code, out.includes('Why?')]).toEqual([CAUSE, 0, false]);
});
