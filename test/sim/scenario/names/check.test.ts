/** Names that depend on the run: selectors of a system, and processes that join. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { defineMachine, defineSystem, SetupError, type System, settings } from '../../../../sim/protocol.ts';
import { problemText } from '../../../../sim/scenario/errors/problem.ts';
import { loadScenario } from '../../../../sim/scenario/load.ts';

const machine = defineMachine({ start: () => null });
const text = z.string().optional();

/** Its processes have the names in `config`. A visit says what the system sees of a process before the run. */
const club = defineSystem({
  name: 'club',
  settings: settings({ names: z.array(z.string()).default(['m1', 'm2']) }),
  roles: { member: machine, guest: machine },
  selectors: { leader: () => true, m1: () => true, member: () => true },
  membership: {
    populate: (config) =>
      (config as { names: string[] }).names.map((name) => ({ role: 'member', name, host: null, boot: 'calm' })),
    joinArguments: settings({ name: text, id: z.int().optional(), address: text }),
  },
  operations: {
    visit: {
      description: '',
      arguments: settings({ who: text, how: text, looks: z.int().optional() }),
      make({ who, how, looks }, { world, issuer, index }) {
        const seen = world.named(String(who));
        if (how === 'looking') throw new SetupError(JSON.stringify([seen, world.nowUs, issuer, index(5)]));
        if (how === 'awake' && seen?.status !== 'up') throw new SetupError(`${who} sleeps`);
        if (how === 'asleep' && world.alive(0)) throw new SetupError(`${who} is awake`);
        if (how === 'rudely') throw new SetupError('never rudely');
        if (looks !== undefined) {
          for (let look = 0; look < Number(looks); look++) world.process(0);
          throw new SetupError('too late');
        }
        if (seen === undefined) throw new SetupError('a stranger');
        return null;
      },
    },
  },
}) as unknown as System;

function told(lines: string): string {
  const systems = new Map([['club', club]]);
  const loaded = loadScenario(`system: club\nduration: 1m\n${lines}`, { file: 'a.yaml', systems });
  if (loaded.ok) return 'ok';
  return loaded.problems.map((each) => `${problemText(each)}${each.hint === null ? '' : ` (${each.hint})`}`).join('\n');
}

describe('a selector of the system', () => {
  const EACH = '{ visit: { rate: 1/s, per: node, by: leader } }';
  const ALL = '{ visit: { rate: 1/s, by: leader } }';
  const refused = (path: string) =>
    `${path}: found "leader", expected processes that are known at the start ("leader" changes during the run; it works in faults, in the script, and in \`by\` without \`any\` and \`per: node\`)`;

  test.each([
    ['faults: { at: 1s, crash: leader }', 'ok'],
    ['script: { at: 1s, crash: leader }', 'ok'],
    [`workload: ${ALL}`, 'ok'],
    [`workload: ${EACH}`, refused('workload.visit.by')],
    [`workload: [ ${ALL}, ${EACH} ]`, refused('workload.1.visit.by')],
    ['supervise: { nodes: leader, after: 1s }', refused('supervise.nodes')],
    ['network: { nat: { nodes: leader } }', refused('network.nat.nodes')],
    // A process or a role with the same name comes first.
    ['supervise: { nodes: [ m1, member, 0-1 ], after: 1s }', 'ok'],
  ])('%s', (lines, expected) => {
    expect(told(lines)).toBe(expected);
  });

  test('is a hint for a mistyped name', () => {
    expect(told('faults: { at: 1s, crash: leeder }')).toMatch(/\(did you mean "leader"\?\)$/);
  });
});

test('a wrong name has its own place, also as a key or with spaces', () => {
  expect(told('network: { plane: { at: { m1: [ 0, 0 ], m9: [ 0, 0 ], all: [ 0, 0 ] } } }')).toMatch(
    /^network.plane.at.all:/,
  );
  expect(told('network: { plane: { at: { m1: [ 0, 0 ], m9: [ 0, 0 ] } } }')).toMatch(
    /^network.plane.at.m9: found "m9"/,
  );
  expect(told('faults: { at: 1s, crash: [ m1, 5 - 6 ] }')).toBe(
    'faults.crash.1: found "5-6", expected an address from 0 to 1, or a name',
  );
});

test.each([
  ['[ m1, m2 ]', '1', ['m0', 'guest', 'guest-2', 'boat-1-2', '2'], ['m3', 'gest-2', 'boat-1-3', '3', 'x']],
  ['[ m1, m3 ]', '1', ['m99'], ['99']],
  ['[ m1, "7" ]', '1', ['99'], ['x']],
  ['[ m1, m2 ]', '{ id: 54 }', ['54'], ['55']],
  ['[ m1, m2 ]', '{ address: "lab:80" }', ['lab'], ['lab:80', 'undefined']],
  ['[ m1, m2 ]', '{ name: x }', ['x', 'guest'], ['m0']],
])('with the processes %s and the join of %s, some names can come', (names, join, right, wrong) => {
  const loads = (name: string) =>
    told(`config: { names: ${names} }\nscript: [ { at: 1s, join: ${join} }, { at: 2s, crash: "${name}" } ]`) === 'ok';
  expect([...right, ...wrong].filter(loads)).toEqual(right);
});

describe('before the run, a system', () => {
  const visit = (args: string, more = '') => told(`script: { at: 5s, visit: { ${args} } }\n${more}`);
  const JOIN = 'faults: { at: 1s, join: { name: x } }';

  test('sees processes that have not started', () => {
    const seen = { address: 1, name: 'm2', role: 'member', host: 'm2', boot: 'calm', status: 'down' };
    const never = { incarnation: 0, startedAtUs: 0, stoppedAtUs: null };
    expect(visit('who: m2, how: looking')).toBe(
      `script.visit.who: ${JSON.stringify([{ ...seen, ...never }, 0, 0, 0])}`,
    );
  });

  test('refuses only what it refuses both while they are up and while they are down', () => {
    expect([visit('who: m2, how: awake'), visit('who: m2, how: asleep')]).toEqual(['ok', 'ok']);
  });

  test('may look at processes 100 times each, and 10,000 times more; then the run decides', () => {
    expect([visit('looks: 10200'), visit('looks: 10201')]).toEqual(['script: too late', 'ok']);
  });

  test('may miss a process that joins, even if its message does not name it', () => {
    expect(visit('who: m0')).toBe('script: a stranger');
    expect(visit('who: m0', 'faults: { at: 1s, join: 1 }')).toBe('ok');
    expect(visit('who: y', JOIN)).toBe('script: a stranger');
  });

  test('refuses another argument, although the process joins', () => {
    expect(visit('who: x, how: rudely', JOIN)).toBe('script.visit.how: never rudely');
  });
});
