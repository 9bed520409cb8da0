/** What the editor offers at the cursor, which is a `|` here. */
import { expect, it } from 'vitest';
import { completionsAt, hoverAt } from '../../../../../../extensions/web/browser/worker/editor/complete.ts';
import { systems } from '../../../../../../protocols/registry.ts';
import { scenarioJsonSchema } from '../../../../../../sim/scenario/language/json-schema.ts';

const schema = scenarioJsonSchema(systems);

function offered(text: string): readonly string[] {
  const cursor = text.indexOf('|');
  return completionsAt(text.replace('|', ''), cursor, schema)?.options.map(({ label }) => label) ?? [];
}

it.each([
  ['nothing but the system in an empty text', '|', ['system'], ['config']],
  ['the systems', 'system: |', ['chord', 'gossip'], ['system']],
  ['what can stand at the top', 'system: chord\n|\nnodes: 3', ['config', 'variant'], ['nodes', 'routing']],
  [
    'the settings of the system',
    'system: chord\nconfig:\n  ro|\n  idBits: 8',
    ['routing', 'successors'],
    ['idBits', 't1'],
  ],
  ['the values of a setting', 'system: chord\nconfig:\n  routing: |', ['iterative', 'recursive'], []],
  ['values on a line of their own', 'system: chord\nvariant:\n  |', ['paper', 'correct'], ['config']],
  ['yes or no', 'system: chord\nconfig: { verify: | }', ['false', 'true'], []],
  ['operations', 'system: gossip\nworkload:\n  - |', ['whoHas', 'addFile'], ['lookup', 'rate']],
  ['settings of an operation', 'system: chord\nworkload:\n  - lookup: { rate: 1/s, | }', ['keys', 'from'], ['rate']],
  ['the same before a bracket is closed', 'system: chord\nworkload:\n  - lookup: { ra|\nnodes: 8', ['rate'], []],
  ['faults', 'system: chord\nfaults:\n  - { at: 3s, cr| }', ['crash', 'partition'], ['at']],
  [
    'one fault at a time',
    'system: chord\nfaults:\n  - { at: 3s, crash: n3, | }',
    ['after-event'],
    ['crash', 'partition'],
  ],
  ['names with spaces', 'system: chord\nexpect:\n  - ordered r|', ['ordered ring', 'lookups correct'], []],
  [
    'what fits to the role',
    'system: news\nparticipants:\n  ana: { role: client, | }',
    ['subscriptions'],
    ['role', 'database'],
  ],
  ['distributions', 'system: chord\nnetwork: { latency: { | } }', ['uniform', 'exponential'], ['latency']],
  ['nothing in a comment', 'system: chord # |', [], ['config']],
])('offers %s', (_, text, some, none) => {
  const names = offered(text);
  expect(names).toEqual(expect.arrayContaining(some));
  for (const name of none) expect(names).not.toContain(name);
});

it('gives each offer its text, its default and its meaning', async () => {
  const places = [
    '|',
    'variant: |',
    'network: |',
    'network: { | }',
    'config: { routing: | }',
    'faults:\n  - { at: 1s, crash: { | } }',
  ];
  const lines = places.flatMap((place) => {
    const text = `system: chord\n${place}`;
    const { options = [] } = completionsAt(text.replace('|', ''), text.indexOf('|'), schema) ?? {};
    return [
      place,
      ...options.map(
        ({ description, ...rest }) => `  ${JSON.stringify([...Object.values(rest), description.slice(0, 30)])}`,
      ),
    ];
  });
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('testdata/offers.txt');
});

it('replaces the word at the cursor, and keeps a colon that is there', () => {
  const text = 'system: chord\nconfig: { rout: recursive }';
  const cursor = text.indexOf('ut:');
  const { from, to, options } = completionsAt(text, cursor, schema) ?? {};
  expect(text.slice(from, to)).toBe('rout');
  expect(options?.map(({ insert }) => insert)).toContain('routing');
});

it('explains a key in its place', () => {
  const text = 'system: chord\nworkload:\n  - lookup: { rate: 3/s }';
  expect(hoverAt(text, text.indexOf('ookup'), schema)?.description).toMatch(/^Finds the owner of a key/);
  expect(hoverAt(text, text.indexOf('3/s'), schema)).toBeNull();
});
