/** `participants:` in a scenario: what a system gets, and what the user reads after a mistake. */
import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { defineMachine, defineSystem, type Participant, type System } from '../../../../sim/protocol.ts';
import { type Problem, problemText } from '../../../../sim/scenario/errors/problem.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { indexSystem, systems } from '../../../support/systems/index-system.ts';
import { problemsOfLines } from '../load-lines.ts';

const PRELUDE = 'system: index\nduration: 1m\n';

function load(text: string, overrides: readonly string[] = []) {
  return loadScenario(PRELUDE + text, { file: 'a.yaml', systems, overrides });
}

function planned(text: string, overrides: readonly string[] = []) {
  const loaded = load(text, overrides);
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  return loaded.plan;
}

const line = ({ name, role, host, settings }: Participant) =>
  `${name}: ${role}${host === null ? '' : ` on ${host}`} ${JSON.stringify(settings)}`;

describe('participants', () => {
  test('have a name, a role, a host and the keys of their role; groups are written out', () => {
    const { participants } = planned(`
participants:
  ana: { host: laptop, files: [tarea.txt] }
  centre: { role: hub, slots: 9 }
  peers: { count: 2, via: centre }
  bruno:
`);
    expect(participants.map(line)).toEqual([
      'ana: peer on laptop {"files":["tarea.txt"]}',
      'centre: hub {"slots":9}',
      'peers-1: peer {"via":"centre"}',
      'peers-2: peer {"via":"centre"}',
      'bruno: peer {}',
    ]);
    expect(participants.map(({ entry }) => entry)).toEqual(['ana', 'centre', 'peers', 'peers', 'bruno']);
  });

  test('can be changed from outside', () => {
    const { participants } = planned('participants: { hub: { role: hub }, ana: }', [
      'participants.ana.files=[x.txt]',
      'participants.bruno=',
    ]);
    expect(participants.map(line)).toEqual(['hub: hub {}', 'ana: peer {"files":["x.txt"]}', 'bruno: peer {}']);
  });

  test.each(['josé', 'Ωmega', '小明', 'हिन्दी', 'n-1.2:3', '54'])('%s is a name for selectors too', (name) => {
    const plan = planned(`
participants: { centre: { role: hub }, ${name}: {} }
faults: { at: 10s, crash: ${name} }
`);
    const simulation = new Simulation(plan);
    simulation.run();
    expect(simulation.world.named(name)?.status).toBe('down');
    expect(simulation.world.named('centre')?.status).toBe('up');
  });

  test('need no code in a small system', () => {
    const machine = defineMachine({ start: () => null });
    const small = defineSystem({ name: 'small', roles: { peer: machine, boss: machine } }) as unknown as System;
    const text = `
system: small
duration: 1m
participants: { peer: { count: 2 }, peer-4: { role: boss } }
faults: { at: 1s, join: 2 }
`;
    const loaded = loadScenario(text, { file: 'a.yaml', systems: new Map([['small', small]]) });
    if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
    expect(loaded.plan.config).toEqual({ nodes: 3 });
    const simulation = new Simulation(loaded.plan);
    simulation.run();
    // A process that joins later gets a free name.
    const names = Array.from({ length: simulation.world.size }, (_, address) => simulation.world.process(address).name);
    expect(names).toEqual(['peer-1', 'peer-2', 'peer-4', 'peer-3', 'peer-5']);
  });
});

const told = (problem: Problem) =>
  `${problem.line}:${problem.column}: ${problemText(problem)}${problem.hint === null ? '' : ` (${problem.hint})`}`;

describe('a mistake in participants', () => {
  const NAME = 'a name of letters, digits, single spaces and _ . : - that is not all, rest, any or a range';
  test.each([
    ['participants: {}', '3:15: participants: found an empty map, expected at least one participant'],
    ['participants: [ana]', '3:15: participants: found a list, expected a map (key: value)'],
    [
      'participants: { ana: 5 }',
      "3:22: participants.ana: found 5, expected a map with the participant's keys, or nothing",
    ],
    [
      'participants: { ana: { role: hubs } }',
      '3:30: participants.ana.role: found "hubs", expected one of: peer, hub (did you mean "hub"?)',
    ],
    [
      'participants: { ana: { flies: 2 } }',
      '3:24: participants.ana.flies: found unknown key "flies", expected one of: role, host, count, files, via (did you mean "files"?)',
    ],
    [
      'participants: { ana: { role: hub, files: 2 } }',
      '3:35: participants.ana.files: found unknown key "files", expected one of: role, host, count, slots',
    ],
    ['participants: { ana  maria: }', `3:17: participants.ana  maria: found "ana  maria", expected ${NAME}`],
    ['participants: { any one: }', `3:17: participants.any one: found "any one", expected ${NAME}`],
    ['participants: { any: }', `3:17: participants.any: found "any", expected ${NAME}`],
    ['participants: { 0: { count: 3 } }', `3:17: participants.0: found "0-1", expected ${NAME}`],
    ['participants: { ana: { host: rest } }', `3:30: participants.ana.host: found "rest", expected ${NAME}`],
    [
      'participants: { peers-1: , peers: { count: 3 } }',
      '3:17: participants.peers-1: found "peers-1", expected another name, because the group `peers` has this one',
    ],
    ['participants: { ana: }\nnodes: 3', '4:1: nodes: found `nodes` and `participants`, expected only one of them'],
    [
      'participants: { all-of-us: { count: 10000000 }, ana: }',
      '3:15: participants: found 10000001 participants, expected at most 10000000',
    ],
    ['participants: { ana: }', '3:15: participants: a peer needs a hub'],
    [
      'participants: { centre: { role: hub }, ana: { via: center } }',
      '3:52: participants.ana.via: there is no "center"; expected one of: centre',
    ],
  ])('%s', (text, expected) => {
    const loaded = load(text);
    const problems = loaded.ok ? [] : loaded.problems;
    expect(problems.map(told)).toContain(expected);
  });

  test('is an unknown key if the system has no participants', () => {
    const { participants: _, ...membership } = indexSystem.membership;
    const without = { ...indexSystem, membership } as unknown as System;
    const loaded = loadScenario(`${PRELUDE}participants: { ana: }`, {
      file: 'a.yaml',
      systems: new Map([['index', without]]),
    });
    expect(loaded.ok ? '' : formatProblems(loaded.problems)).toMatch(/unknown key "participants"/);
  });
});

describe('groups of participants', () => {
  const taken = 'participants.a-2: found "a-2", expected another name, because the group `a` has this one';

  test.each([
    ['a: { count: 2 }, a-2: {}', taken],
    ['a: { count: 2 }, a-3: {}, a-02: {}, a-0: {}', 'ok'],
    ['a: { count: 2 }, a-2: { count: 1 }', 'ok'],
    ['a: {}, a-1: {}, b-1: {}', 'ok'],
    ['all: { count: 1 }', 'ok'],
    ['a: { count: 10000000 }, b: {}', 'participants: found 10000001 participants, expected at most 10000000'],
  ])('%s', (participants, expected) => {
    expect(problemsOfLines(`participants: { ${participants} }`, 'configurable')).toBe(expected);
  });
});
