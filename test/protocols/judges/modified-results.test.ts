// A modification may give a client its result with `ctx.complete`, without the notes of the protocol. Each property
// about results must see a forbidden one, and accept the correct twin.

import { describe, expect, test } from 'vitest';
import { modelCheck, modify } from '../../../lib/index.ts';
import { chord, gossip, news, supernode, superpeer } from '../../../lib/systems.ts';
import { Simulation } from '../../../sim/index.ts';
import { planFrom } from '../../support/protocols/scenarios.ts';

/** The last operation of the script is the one that the modification handles. */
interface Row {
  readonly property: string;
  readonly script: string;
  /** Gets the input. Returns a result, or an operation that the built-in handler gets instead. */
  readonly forbidden: Answer;
  /** Default: the result that the unmodified system gives, but without its notes. */
  readonly correct?: Answer;
}
type Answer = (earlier: object[], operation: object) => { outcome: object } | { operation: object };

const answer =
  (outcome: object): Answer =>
  () => ({ outcome });
/** A cache that is never invalidated. */
const repeatFirst: Answer = ([outcome]) => ({ outcome });
const askFor =
  (other: object): Answer =>
  (_, operation) => ({ operation: { ...operation, ...other } });
const askAsGiven = askFor({});
const FROM_NEWS = { retries: 0, by: null };

const ADD_SONG = '{ at: 10s, addResource: { node: holder, resource: song } }';
const PUBLISH = '{ at: 3s, publish: { node: reader, area: art, text: hello } }';
const read = (atS: number, more = '') => `{ at: ${atS}s, read: { node: reader, area: art, ${more} } }`;
const search = (name: string, atS: number, resource = 'song') =>
  `{ at: ${atS}s, ${name}: { node: seeker, resource: ${resource} } }`;
const SHARERS = 'participants: { seeker: { files: [a] }, holder: { files: [b] } }';

const UNREAD_LOST = 'no unread news is lost';
const READER = 'variant: hardened, config: { areas: [art, sport] }, participants: { reader: { subscriptions: [art] } }';

const TABLES = [
  {
    system: chord,
    head: 'nodes: 5',
    rows: [
      {
        property: 'no stored key lost',
        script: '{ at: 1s, upload: { node: n1, file: a } }, { at: 20s, upload: { node: n1, file: b } }',
        forbidden: ([stored], { file }) => ({ outcome: { ...stored, file } }),
        correct: askAsGiven,
      },
      {
        property: 'no stored key lost',
        script: '{ at: 1s, upload: { node: n1, file: a } }, { at: 20s, upload: { node: n1, file: a } }',
        forbidden: repeatFirst,
        correct: askAsGiven,
      },
    ],
  },
  {
    system: gossip,
    head: 'variant: hardened, nodes: 3, config: { strategy: push-pull, t1: 1s, t2: 500ms, maxAge: 8s }',
    rows: ['filesOf: { node: n0, peer: n1 }', 'whoIsThere: { node: n0 }'].map((query) => ({
      property: 'no stale names',
      script: `{ at: 5s, ${query} }, { at: 20s, ${query} }`,
      forbidden: repeatFirst,
    })),
  },
  {
    system: news,
    head: READER,
    rows: [
      ...['area histories are linearizable', 'clients read their writes'].map((property) => ({
        property,
        script: `${read(2)}, ${PUBLISH}, ${read(20)}`,
        forbidden: repeatFirst,
      })),
      {
        property: 'no unread news is delivered twice',
        script: `${PUBLISH}, ${read(5, 'unread: true')}, ${read(20, 'unread: true')}`,
        forbidden: repeatFirst,
      },
      {
        property: 'no acknowledged publish is lost',
        script: '{ at: 20s, publish: { node: reader, area: art, text: hello } }',
        forbidden: answer({ kind: 'published', id: 1, ...FROM_NEWS }),
        correct: askAsGiven,
      },
      {
        property: 'no operation fails needlessly',
        script: read(20),
        forbidden: answer({ kind: 'failed', at: 'agent', executed: 'no', ...FROM_NEWS }),
      },
      {
        property: 'correct results',
        script: '{ at: 20s, read: { node: reader, area: sport } }',
        forbidden: askFor({ area: 'art' }),
      },
    ],
  },
  {
    system: supernode,
    head: `variant: hardened, ${SHARERS}`,
    rows: [
      ...['find', 'search'].flatMap((name) =>
        [
          {
            property: 'no false negative',
            script: `${search(name, 5)}, ${ADD_SONG}, ${search(name, 20)}`,
            forbidden: repeatFirst,
          },
          {
            property: 'no wrong location',
            script: `${search(name, 5, 'b')}, ${search(name, 20)}`,
            forbidden: repeatFirst,
          },
        ].map((row) => (name === 'find' ? row : { ...row, script: row.script.replaceAll('seeker', 'supernode-1') })),
      ),
      { property: 'no false negative', script: search('find', 20, 'b'), forbidden: askFor({ id: 'another' }) },
      {
        // The verdict of this result is "wrong", because of its other finding.
        property: 'no false negative',
        script: `${ADD_SONG}, ${Array.of(15, 20).map((s) => `{ at: ${s}s, findMany: { node: seeker, resources: [b, song] } }`)}`,
        forbidden: ([
          {
            findings: [b, song],
          },
        ]) => ({
          outcome: {
            kind: 'foundMany',
            findings: [
              { ...b, location: null },
              { ...song, location: b.location },
            ],
          },
        }),
      },
    ],
  },
  {
    system: superpeer,
    head: `variant: hardened, ${SHARERS}`,
    rows: [
      ...['search', 'download'].flatMap((name) => [
        {
          property: 'no false negative',
          script: `${search(name, 5)}, ${ADD_SONG}, ${search(name, 20)}`,
          forbidden: repeatFirst,
        },
        {
          property: 'no wrong peer',
          script: `${search(name, 5, 'b')}, ${search(name, 20)}`,
          forbidden: repeatFirst,
        },
      ]),
      { property: 'no false negative', script: search('search', 20, 'b'), forbidden: askFor({ name: 'another' }) },
    ],
  },
] satisfies { rows: Row[] }[];

function run(system, scenario: string) {
  const simulation = new Simulation(planFrom(system, scenario), { gauges: false });
  simulation.run();
  return simulation;
}

describe.each(TABLES)('$system.name', ({ system, head, rows }) => {
  test.each(rows)('$property, after $script', ({ property, script, forbidden, correct }: Row) => {
    const scenario = `${head}, duration: 25s, script: [${script}], expect: { ${property}: always }`;
    const { history, world } = run(system, scenario);
    const { issuer, operation, outcome, startUs } = history.at(-1);
    const { role } = world.process(issuer);
    const earlier = history
      .slice(0, -1)
      .flatMap((each) => (each.operation.kind === operation.kind ? each.outcome : []));
    const holdsWith = (give: Answer) => {
      const handle = (state, input, ctx, original) => {
        const given = ctx.nowUs < startUs ? input : give(earlier, input.operation);
        if ('operation' in given) return original(state, { ...input, ...given }, ctx);
        ctx.complete(input.id, given.outcome);
        return state;
      };
      const modified = modify(system, { name: 'modified', operations: { [role]: { [operation.kind]: handle } } });
      return run(modified, scenario).monitors[0].firstViolation === null;
    };
    expect(holdsWith(correct ?? answer(outcome)), 'with the correct result').toBe(true);
    expect(holdsWith(forbidden), 'with the forbidden result').toBe(false);
  });

  test('each property about results has a row', () => {
    const names = Object.keys(system.properties).filter((name) => system.properties[name].aboutAnswers);
    // The judge reads these two from the database's tables, and not from a result.
    const fromTables = ['no publish appears twice', 'only its author removes news'];
    const covered = [...fromTables, UNREAD_LOST, ...rows.map((row) => row.property)];
    expect(names.filter((name) => !covered.includes(name))).toEqual([]);
  });
});

test.each([
  [0, true],
  [1, false],
])(`news: ${UNREAD_LOST}, if a modification drops %i of the news that the database has sent`, (dropped, holds) => {
  const handle = (state, input, ctx, original) => {
    if (input.message.answer.kind !== 'news') return original(state, input, ctx);
    ctx.complete(input.tag.attempt.id, { kind: 'news', news: input.message.answer.news.slice(dropped), ...FROM_NEWS });
    return state;
  };
  const modified = modify(news, { name: 'modified', messages: { client: { answer: handle } } });
  const script = `script: [${PUBLISH}, ${read(5, 'unread: true')}]`;
  const { monitors, history } = run(modified, `${READER}, duration: 8s, ${script}, expect: { ${UNREAD_LOST}: always }`);
  expect([history.at(-1).outcome.news.length, monitors[0].holds]).toEqual([1 - dropped, holds]);
});

test.each([
  ['b', 'no false negative'],
  ['absent', undefined],
])('the model checker judges "not found" from a modification, for the file %s', async (resource, violated) => {
  const find = (state, input, ctx) => {
    ctx.complete(input.id, { kind: 'notFound' });
    return state;
  };
  const scenario = `${SHARERS}, config: { supernodes: 1 }, duration: 25s, script: [${search('find', 20, resource)}],
    expect: { no false negative: always }`;
  const system = modify(supernode, { name: 'modified', operations: { node: { find } } });
  const { violation } = await modelCheck(system, `{ system: modified, ${scenario} }`, { depth: 6, states: 500 });
  expect(violation?.property).toBe(violated);
});
