// The small parts that several systems share: draws, names, numbers, texts and checks of participants.
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { chord } from '../../protocols/chord/index.ts';
import { drawDistinct, drawFree } from '../../protocols/common/draw.ts';
import { addDuration, durationsSince, NO_DURATIONS } from '../../protocols/common/durations.ts';
import { checkAddresses, parseHost, zEndpoint } from '../../protocols/common/endpoints.ts';
import { formatNames } from '../../protocols/common/incidents.ts';
import { checkGroup, checkNameIsFree, freeNames } from '../../protocols/common/membership.ts';
import { countSent, mean, ratio, sum } from '../../protocols/common/numbers.ts';
import { operationsAt, operationsAtRole } from '../../protocols/common/operations.ts';
import {
  checkHosts,
  filesNamedBy,
  filterByRole,
  findReferencedIndex,
  resolveHost,
  zAddress,
  zFiles,
} from '../../protocols/common/participants.ts';
import { complete, fail, reply } from '../../protocols/common/replies.ts';
import { beforeText, byKind } from '../../protocols/common/texts.ts';
import { readTraits } from '../../protocols/common/traits.ts';
import { systems, systemsIn } from '../../protocols/registry.ts';
import { type ProtocolTypes, type Random, stepOf } from '../../sim/index.ts';
import { byAddress, type Context, type Participant, type SetupError } from '../../sim/protocol.ts';
import { contextOf } from '../support/protocols/runs.ts';

/** The message of the mistake, and its place. */
function mistakeOf(check: () => unknown): readonly unknown[] | null {
  try {
    check();
    return null;
  } catch (error) {
    const { message, participant } = error as SetupError;
    return participant === null ? [message] : [message, participant.entry, participant.key];
  }
}

describe('draws', () => {
  test('of different items take the last one in place of one that was drawn before', () => {
    const drawn = (int: Random['int'], size = 3) => drawDistinct([...'abcde'], size, { int } as Random).join('');
    expect([drawn(() => 0), drawn((n) => n - 1), drawn((n) => n - 2), drawn(() => 0, 5), drawn(() => 0, 0)]).toEqual([
      'ade',
      'cde',
      'bcd',
      'abcde',
      '',
    ]);
  });

  test('of a free item end after eight', () => {
    const free = (first: number) => {
      let draws = 0;
      return drawFree(
        [1, 2, 3, 4, 5, 6, 7, 8, 9],
        (one) => one < first,
        () => draws++,
      );
    };
    expect([free(1), free(8), free(9)]).toEqual([1, 8, null]);
  });
});

test('sums and shares', () => {
  expect([sum([], Number), sum(['a', 'bcd'], ({ length }) => length)]).toEqual([0, 4]);
  expect([ratio(3, 0), ratio(3, 1), ratio(3, 4), mean([]), mean([1, 2, 6])]).toEqual([0, 3, 0.75, 0, 3]);
  expect(countSent(['a', 'b', 'c'], { a: 2, c: 3, d: 100 })).toBe(5);
});

test('a tally since an earlier one keeps the extremes of the whole run', () => {
  const earlier = [1, 20].reduce(addDuration, NO_DURATIONS);
  expect(durationsSince(earlier, [3, 4, 5].reduce(addDuration, earlier))).toEqual({
    count: 3,
    sumUs: 12,
    minUs: 1,
    maxUs: 20,
  });
  expect(durationsSince(NO_DURATIONS, NO_DURATIONS)).toEqual({ count: 0, sumUs: 0, minUs: 0, maxUs: 0 });
  expect(durationsSince(NO_DURATIONS, earlier)).toEqual(earlier);
});

describe('texts', () => {
  test.each([
    [49_999, 'just before'],
    [50_000, '100ms before'],
    [1_240_000, '1.2s before'],
  ])('%dµs ago is %s', (agoUs, text) => {
    expect(beforeText(5_000_000 - agoUs, 5_000_000)).toBe(text);
  });

  test('by kind name processes by their address, unless they get names', () => {
    const text = byKind<{ kind: 'a' } | { kind: 'b'; to: number }>({ a: 'plain', b: ({ to }, nameOf) => nameOf(to) });
    expect([text({ kind: 'a' }), text({ kind: 'b', to: 3 }), text({ kind: 'b', to: 3 }, () => 'ana')]).toEqual([
      'plain',
      byAddress(3),
      'ana',
    ]);
  });

  test('a list of six names is cut', () => {
    expect(formatNames([...'abcdef'])).toBe('a, b, c, d, e and 1 more');
  });
});

test('traits must exist, and have their type', () => {
  const all = { fast: true, tries: 3 };
  expect(readTraits(all, { tries: 4 })).toEqual({ fast: true, tries: 4 });
  expect(mistakeOf(() => readTraits(all, { slow: true }))).toEqual([
    'there is no trait "slow"; there are: fast, tries',
  ]);
  expect(mistakeOf(() => readTraits(all, { tries: 'many' }))).toEqual(['the trait "tries" is a number, found "many"']);
});

describe('newcomers', () => {
  const world = { named: (name: string) => (['n2', 'n4'].includes(name) ? name : undefined) };

  test('get names that are free', () => {
    const nameOf = (number: number) => `n${number}`;
    expect([freeNames(world, nameOf, 2), freeNames(world, nameOf, 1, 3)]).toEqual([['n3'], ['n1', 'n3', 'n5']]);
    expect([undefined, 'n1', 'n2'].map((name) => mistakeOf(() => checkNameIsFree(name, world)))).toEqual([
      null,
      null,
      ['join: there is a "n2" already'],
    ]);
  });

  test('belong to the only group', () => {
    expect(['peer', 'nodes'].map((group) => mistakeOf(() => checkGroup(group, 'peers', 'peer')))).toEqual([
      null,
      ['there is no group "nodes" to scale; there is: peers'],
    ]);
  });
});

describe('participants', () => {
  const one = (
    name: string,
    settings: Participant['settings'] = {},
    host: string | null = null,
    role = 'peer',
  ): Participant => ({ name, entry: name, role, host, settings });
  const ana = one('ana', { address: 'pc:80', files: ['a', 'b'] });

  test('run on the host of their address, or on the one that is named', () => {
    expect([ana, one('ben'), one('ben', {}, 'box'), { ...ana, host: 'pc' }].map(resolveHost)).toEqual([
      'pc',
      null,
      'box',
      'pc',
    ]);
    expect(mistakeOf(() => checkHosts([{ ...ana, host: 'box' }]))).toEqual([
      'pc:80 is not on its host, box',
      'ana',
      'address',
    ]);
    expect(['10.0.0.1:5000', null, undefined].map(parseHost)).toEqual(['10.0.0.1', null, null]);
  });

  test('have different addresses, or none', () => {
    const twins = [ana, one('ben', { address: 'pc:80' })];
    expect(mistakeOf(() => checkHosts([ana, one('ben'), one('eva'), one('tom', { address: 'pc:81' })]))).toBe(null);
    expect(mistakeOf(() => checkHosts(twins))).toEqual(['pc:80 is the address of ana', 'ben', 'address']);
    expect(mistakeOf(() => checkAddresses(twins))).toEqual(['ana has the same address: pc:80', 'ben', 'address']);
  });

  test('are told what a wrong value should be', () => {
    expect([zAddress, zEndpoint, zFiles].map((schema) => schema.safeParse('pc').error?.issues[0].message)).toEqual([
      'expected a host and a port, such as host-2:8000',
      'expected an address with its port, such as 10.0.0.1:5000',
      'expected names of files, such as [tarea.txt], or a number of files to draw',
    ]);
  });

  test('have roles and files', () => {
    const all = [ana, one('ben', { files: 3 }, null, 'server'), one('eva', { files: ['c'] })];
    expect(filesNamedBy(all)).toEqual(['a', 'b', 'c']);
    expect(filterByRole(all, 'server')).toEqual([all[1]]);
  });

  test('name other processes', () => {
    const index = (via: string) => findReferencedIndex(one('ben', { via }), 'via', ['a', 'b']);
    expect([index('a'), index('b')]).toEqual([0, 1]);
    expect(mistakeOf(() => index('c'))).toEqual(['there is no "c"; expected one of: a, b', 'ben', 'via']);
  });
});

test('an answer is one effect, and leaves the state as it is', () => {
  const answers: ((ctx: Context<ProtocolTypes>) => unknown)[] = [
    (ctx) => reply('state', 1, { kind: 'yes' }, ctx),
    (ctx) => complete('state', 2, { kind: 'done' }, ctx),
    (ctx) => fail('state', 3, 'too late', ctx),
  ];
  const steps = answers.map((answer) =>
    stepOf<ProtocolTypes>(
      { start: () => null, handle: (_state, _input, ctx) => answer(ctx) },
      null,
      { kind: 'leave' },
      contextOf({}, 0),
    ),
  );
  expect(steps).toMatchObject([
    { state: 'state', effects: [{ kind: 'reply', target: 1, value: { kind: 'yes' } }] },
    { state: 'state', effects: [{ kind: 'complete', target: 2, value: { kind: 'done' } }] },
    { state: 'state', effects: [{ kind: 'complete', target: 3, value: { kind: 'failed', reason: 'too late' } }] },
  ]);
});

test('an operation gets its arguments with their defaults, and is asked of its role', () => {
  const parts = { plural: 'gets', description: 'Gets.' };
  const sized = operationsAt()({
    ...parts,
    arguments: z.object({ size: z.int().default(3) }),
    make: (args) => ({ kind: 'get', ...args }),
  });
  expect(sized.make({}, null as never)).toEqual({ kind: 'get', size: 3 });
  const plain = operationsAtRole('peer')({ ...parts, make: () => null });
  expect(plain.arguments.shape).toEqual({});
  expect(
    ['peer', 'server'].map((role) => [plain.issuable?.({ role } as never), plain.users?.({ role } as never)]),
  ).toEqual([
    [true, true],
    [false, false],
  ]);
});

test('a module exports each system once, and other values are no systems', () => {
  expect(
    systemsIn({ chord, default: chord, none: null, text: 'roles', roles: { roles: {} }, other: { configure: 1 } }),
  ).toEqual([chord]);
  expect([...systems.keys()]).toEqual(['supernode', 'chord', 'superpeer', 'news', 'gossip']);
});
