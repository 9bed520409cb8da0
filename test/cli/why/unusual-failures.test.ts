/** What "why?" says about unusual failures. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, type System, settings } from '../../../sim/index.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { systems } from '../../support/sim/why.ts';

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
  ['a contract violation', 'faults: { at: 1s, crash: { nodes: any, restart: after 1s } }', 'no exception'],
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

test('the JSON has the entries that take a cause away', async () => {
  const file = join(folder, 'cause.yaml');
  const run = (...args: string[]) => sim(args, { systems: new Map([['echo', echo]]) });
  const text =
    'system: echo\nduration: 3s\nnodes: 3\nexpect: { all are up: always }\nfaults:\n  - { at: 1s, crash: 2 }\n';
  writeFileSync(file, text);
  const [{ faults }] = JSON.parse((await run('why', file, '--json')).out).causes;
  expect((await run(file)).code).toBe(1);
  writeFileSync(file, `${text}  - ${JSON.stringify(faults[0])}\n`);
  expect((await run(file)).code).toBe(0);
});

describe('the register of the manual, split in halves', () => {
  const SPLIT = `system: register
variant: correct
nodes: 4
duration: 30s
faults: { at: 1s, partition: [ '0-1', rest ] }
script: { at: 2s, write: { node: 0, value: 7 } }
`;

  test.each(['expect: { linearizable: always }', ''])('gets no smaller quorum as a fix: %s', async (expected) => {
    const file = join(folder, 'split.yaml');
    writeFileSync(file, SPLIT + expected);
    const { fix, sentences } = JSON.parse((await sim(['why', file, '0', '--json'], { systems })).out);
    expect(fix).toEqual([]);
    expect(sentences).toContain('No fix: traits.halfIsEnough=true avoids this failure, but violates "linearizable".');
  });
});

test('the JSON has the setting that fixes a bug', async () => {
  const system = defineSystem({
    name: 'spare',
    roles: { peer: defineMachine({ start: () => null }) },
    variants: {
      alone: { description: 'Without a spare.', traits: { hasSpare: false } },
      fixed: { description: 'With one.', traits: { hasSpare: true } },
    },
    properties: { served: { description: 'One serves.', check: (world) => world.alive(0) || world.config.hasSpare } },
  }) as unknown as System;
  const file = join(folder, 'spare.yaml');
  writeFileSync(file, 'system: spare\nduration: 3s\nfaults: { at: 1s, crash: 0 }\nexpect: { served: always }\n');
  const { out } = await sim(['why', file, '--json'], { systems: new Map([['spare', system]]) });
  expect(JSON.parse(out).fix).toEqual(['traits.hasSpare=true']);
});
