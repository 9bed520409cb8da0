/** Which names a scenario may use for processes, and what a system may refuse before the run. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import {
  defineMachine,
  defineSystem,
  type ProtocolTypes,
  SetupError,
  type System,
  settings,
} from '../../../../sim/protocol.ts';
import { problemText } from '../../../../sim/scenario/errors/problem.ts';
import { loadScenario } from '../../../../sim/scenario/load.ts';

interface CrewTypes extends ProtocolTypes {
  Operation: { readonly kind: 'greet' };
}

const machine = defineMachine<CrewTypes>({ start: () => null });
const spec = (role: string, name: string | null, host: string | null = null) => ({ role, name, host, boot: null });

/** A captain and two sailors on one ship, or those that the scenario names. */
const crew = defineSystem<CrewTypes>({
  name: 'crew',
  roles: { sailor: machine, captain: machine },
  membership: {
    populate: (_config, { participants }) =>
      participants.length > 0
        ? participants.map(({ role, name, host }) => spec(role, name, host))
        : [spec('captain', 'ahab', 'ship'), spec('sailor', null, 'ship'), spec('sailor', null)],
    joinArguments: settings({
      name: z.string().optional(),
      host: z.string().optional(),
      from: z.string().optional(),
    }),
    join(world, { from }) {
      if (from !== undefined && world.named(String(from)) === undefined) throw new SetupError(`no harbour "${from}"`);
      return spec('sailor', null);
    },
    scale(_world, group) {
      if (group === 'boats') return { join: [], leave: [] };
      const error = new SetupError(`there is no group ${group}`);
      error.known = ['boats'];
      throw error;
    },
  },
  operations: {
    greet: {
      description: 'Greets someone.',
      arguments: settings({ who: z.string().optional(), how: z.string().optional() }),
      make({ who, how }, { world }) {
        if (how === 'loudly') throw new SetupError('nobody may shout here');
        if (how === 'forever') for (;;) world.alive(0);
        if (how === 'carefully') {
          const { length } = [...world.inFlight(), ...world.pending(), ...world.ended()];
          if (length > 0 || world.reachable(0, 1)) throw new SetupError('carefully: the run has not begun');
        }
        if (how === 'badly') throw new TypeError('a defect');
        if (who !== undefined && world.named(String(who))?.status === undefined)
          throw new SetupError(`there is no ${who}`);
        if (how === 'awake' && !world.alive(0)) throw new SetupError('ahab sleeps');
        return { kind: 'greet' };
      },
    },
    sleep: {
      description: 'Nobody may ever do this.',
      arguments: settings({}),
      make() {
        throw new SetupError('the captain is awake');
      },
    },
  },
}) as unknown as System;

function told(lines: string): readonly string[] {
  const loaded = loadScenario(`system: crew\nduration: 1m\n${lines}`, {
    file: 'a.yaml',
    systems: new Map([['crew', crew]]),
  });
  if (loaded.ok) return [];
  return loaded.problems.map((problem) => {
    const { line, column, hint } = problem;
    return `${line}:${column} ${problemText(problem)}${hint === null ? '' : ` (${hint})`}`;
  });
}

const such = 'the name of a process, host or role of this run, such as ahab';

describe('a crash of', () => {
  test.each([
    ['ahab', []],
    ['sailor-2', []],
    ['ship', []],
    ['captain', []],
    ['2', []],
    ["'2-9'", []],
    ['3', ['3:26 faults.crash: found "3", expected an address from 0 to 2, or a name']],
    ["'3-9'", ['3:26 faults.crash: found "3-9", expected an address from 0 to 2, or a name']],
    ['sailor-7', [`3:26 faults.crash: found "sailor-7", expected ${such} (did you mean "sailor-2"?)`]],
    ['ahap', [`3:26 faults.crash: found "ahap", expected ${such} (did you mean "ahab"?)`]],
    ['shop', [`3:26 faults.crash: found "shop", expected ${such} (did you mean "ship"?)`]],
    ['nemo', [`3:26 faults.crash: found "nemo", expected ${such}`]],
    ['[ ahab, nemo ]', [`3:34 faults.crash.1: found "nemo", expected ${such}`]],
  ])('%s', (who, problems) => {
    expect(told(`faults: { at: 1s, crash: ${who} }`)).toEqual(problems);
  });
});

test('a system that cannot describe its processes says so only in the run', () => {
  const populate = () => {
    throw new TypeError('a defect');
  };
  const broken = { ...crew, membership: { ...crew.membership, populate } } as unknown as System;
  const text = 'system: crew\nduration: 1m\nfaults: { at: 1s, crash: nemo }';
  expect(loadScenario(text, { file: 'a.yaml', systems: new Map([['crew', broken]]) }).ok).toBe(true);
});

describe('after others have joined, a crash of', () => {
  const problems = (joins: string, who: string) => told(`${joins}\nscript: { at: 9s, crash: ${who} }`).length;

  test.each([
    ['faults: { at: 1s, join: 2 }', ['sailor-3', 'sailor-4', '3', '4'], ['sailor-5', '5', 'nemo', 'sailer-3']],
    ['faults: { at: 1s, join: { name: nemo } }', ['nemo'], ['sailor-3', 'mono']],
    ['faults: { at: 1s, join: { host: whale } }', ['whale'], ['while']],
    // A new group may have one more.
    ['faults: { at: 1s, scale: { boats: 2 } }', ['sailor-5', '5', 'boat-3'], ['sailor-6', '6']],
    ['faults: { rate: 1/s, join: 1 }', ['sailor-99', '99'], ['nemo']],
    ['faults: { rate: 1/s, scale: { boats: 2 } }', ['sailor-99'], ['nemo']],
    ['faults: { rate: 1/s, crash: ahab }', [], ['sailor-99']],
    ['churn: { joins: 1/s }', ['sailor-99'], ['nemo']],
    ['churn: { leaves: 1/s }', [], ['sailor-3']],
    ['churn: { sessions: { length: 1m } }', ['sailor-99'], ['nemo']],
    ['churn: { sessions: { length: 1m, return: true } }', [], ['sailor-3']],
  ])('%s', (joins, right, wrong) => {
    expect(right.map((who) => [who, problems(joins, who)])).toEqual(right.map((who) => [who, 0]));
    expect(wrong.map((who) => [who, problems(joins, who)])).toEqual(wrong.map((who) => [who, 1]));
  });

  test('participants, newcomers may have any names with numbers', () => {
    const participants = 'participants: { ana-17: {}, ben: { role: captain } }\nfaults: { at: 1s, join: 1 }';
    expect(['ana-17', 'ana-99', 'anna-5', 'ben'].map((who) => problems(participants, who))).toEqual([0, 0, 0, 0]);
    expect(['anna', 'ban'].map((who) => problems(participants, who))).toEqual([1, 1]);
  });
});

describe('before the run, the system is asked about', () => {
  test.each([
    ['greet: { who: ahab }', []],
    ['greet: { who: nemo }', ['3:33 script.greet.who: there is no nemo']],
    ['greet: { who: ahap }', ['3:33 script.greet.who: there is no ahap (did you mean "ahab"?)']],
    ['greet: { how: loudly }', ['3:9 script: nobody may shout here']],
    // It depends on the run, or is a defect that the run will show.
    ['greet: { how: awake }', []],
    ['greet: { how: carefully }', []],
    ['greet: { how: forever }', []],
    ['greet: { how: badly }', []],
    // It has no arguments in which a name could be wrong.
    ['sleep: {}', []],
    ['join: { from: sailor-1 }', []],
    ['join: { from: nemo }', ['3:33 script.join.from: no harbour "nemo"']],
    ['scale: { boats: 3 }', []],
    ['scale: { boots: 3 }', ['3:28 script.scale.boots: there is no group boots (did you mean "boats"?)']],
  ])('%s', (action, problems) => {
    expect(told(`script: { at: 1s, ${action} }`)).toEqual(problems);
  });

  test('a workload, and names that may join before it is asked', () => {
    const workload = 'workload: { greet: { rate: 1/s, who: sailor-3 } }';
    expect(told(workload)).toHaveLength(1);
    expect(told(`${workload}\nfaults: { at: 1s, join: 1 }`)).toEqual([]);
  });
});
