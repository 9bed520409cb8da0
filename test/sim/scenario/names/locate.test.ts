/** Which words of a scenario count as names of processes, and where a wrong one is shown. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { defineMachine, defineSystem, SetupError, type System, settings } from '../../../../sim/protocol.ts';
import { problemText } from '../../../../sim/scenario/errors/problem.ts';
import { loadScenario } from '../../../../sim/scenario/load.ts';

const text = z.string().optional();

/** Two pupils, p1 and p2. It looks for those that are called, and refuses those that are banned. */
const school = defineSystem({
  name: 'school',
  roles: { pupil: defineMachine({ start: () => null }) },
  membership: {
    populate: (_config, { participants }) =>
      (participants.length > 0 ? participants.map(({ name }) => name) : ['p1', 'p2']).map((name) => ({
        role: 'pupil',
        name,
        host: null,
        boot: null,
      })),
    scale(_world, group, size) {
      if (size > 0) throw new SetupError(`${group} is full`);
      if (size < 0) throw new SetupError(`${group} is empty`);
      return { join: [], leave: [] };
    },
  },
  operations: {
    note: {
      description: '',
      arguments: settings({ call: text, ban: text, kind: text, name: text, from: text }),
      make({ call, ban }, { world }) {
        if (call !== undefined && world.named(String(call)) === undefined) throw new SetupError(`no ${call}`);
        if (ban !== undefined) throw new SetupError(`no peer may ban ${ban}`);
        return null;
      },
    },
  },
}) as unknown as System;
const returning = { ...school, membership: { ...school.membership, returns: true } };

function told(lines: string, system = school): readonly string[] {
  const systems = new Map([['school', system]]);
  const loaded = loadScenario(`system: school\nduration: 1m\n${lines}`, { file: 'a', systems });
  if (loaded.ok) return [];
  return loaded.problems.map((each) => `${problemText(each)}${each.hint === null ? '' : ` (${each.hint})`}`);
}

const notes = (...all: readonly string[]) => `script: [ ${all.map((args) => `{ at: 1s, note: { ${args} } }`)} ]`;

describe('the arguments of an operation', () => {
  test.each(['kind: name', 'kind: range', 'kind: other, name: nemo', 'kind: name, from: x', 'kind: range, name: nemo'])(
    'are no selector: %s',
    (args) => {
      expect(told(notes(args))).toEqual([]);
    },
  );

  test('are refused for a process, also if another operation may name it', () => {
    expect(told(notes('call: p1', 'ban: p1'))).toEqual(['script.1.note.ban: no peer may ban p1']);
  });

  test('are not refused for a word that another operation may bring', () => {
    expect(told(notes('name: chalk', 'ban: chalk'))).toEqual([]);
  });

  test('get a process as a hint only if this operation has looked for one', () => {
    expect(told(notes('call: p3', 'ban: p3'))).toEqual([
      'script.0.note.call: no p3 (did you mean "p2"?)',
      'script.1.note.ban: no peer may ban p3',
    ]);
  });

  test('are refused if the system has not looked for the process that joins', () => {
    expect(told(`${notes('ban: p0')}\nfaults: { at: 0, join: 1 }`)).toEqual(['script.0.note.ban: no peer may ban p0']);
  });

  test('of a workload are checked entry by entry', () => {
    const load = 'workload: [ { note: { rate: 1/s, call: p1 } }, { note: { rate: 1/s, call: nemo } } ]';
    expect(told(load)).toEqual(['workload.1.note.call: no nemo']);
  });
});

test('the size of a group is left to the run', () => {
  expect(told('script: { at: 1s, scale: { choir: 30 } }')).toEqual([]);
});

test('a wrong address stands in its selector, not at an equal number beside it', () => {
  expect(told('faults: { after-event: 9, partition: [ 9, 0 ] }')).toEqual([
    'faults.partition.0: found "9", expected an address from 0 to 1, or a name',
  ]);
});

test.each([
  ['', 1],
  [', return: true', 1],
  [', return: false', 0],
])('where processes come back, sessions bring newcomers only if the scenario says so: %j', (more, problems) => {
  const lines = `churn: { sessions: { length: 1s${more} } }\nfaults: { at: 1s, crash: p9 }`;
  expect(told(lines, returning)).toHaveLength(problems);
});

test('beside a single participant, a newcomer may have nearly its name', () => {
  const lines = 'participants: { ana-17: }\nscript: [ { at: 1s, join: 1 }, { at: 2s, crash: anna-5 } ]';
  expect(told(lines)).toEqual([]);
});
