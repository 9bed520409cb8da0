/** Exercises on Chord: the route of a lookup, and the fingers after a join or a crash. */
import { t } from '../language/t.ts';
import type { PageState } from '../worker/page-state.ts';
import { type Exercise, type Field, FieldError, type Fields, parseNumber, readNumber } from './exercise.ts';

const [MIN_BITS, MAX_BITS, MAX_NODES] = [3, 16, 64];

const VAN_STEEN = { bits: '5', ids: '1, 4, 9, 11, 14, 18, 20, 21, 28' };
const PAPER = { bits: '6', ids: '1, 8, 14, 21, 32, 38, 42, 48, 51, 56' };

const idsField = (): Field => ({ name: 'ids', label: t('Identifiers of the nodes'), isWide: true });

function readRing(fields: Fields) {
  const bits = readNumber(fields, 'bits', MIN_BITS, MAX_BITS);
  const last = (1 << bits) - 1;
  const words = fields.ids.split(/[\s,;]+/).filter((word) => word !== '');
  const ids = words.map((word) => parseNumber('ids', word, 0, last)).sort((a, b) => a - b);
  const twice = ids.find((id, index) => id === ids[index - 1]);
  if (twice !== undefined) throw new FieldError('ids', t('{id} occurs twice.', { id: twice }));
  if (ids.length < 2 || ids.length > MAX_NODES)
    throw new FieldError('ids', t('Enter 2 to {max} identifiers, with commas between them.', { max: MAX_NODES }));
  return { bits, last, ids, settings: `idBits: ${bits}, ids: [${ids.join(', ')}]` };
}

function readMember(fields: Fields, name: string, { last, ids }: ReturnType<typeof readRing>): number {
  const id = readNumber(fields, name, 0, last);
  if (!ids.includes(id)) throw new FieldError(name, t('{id} is not among the identifiers.', { id }));
  return id;
}

export const lookupExercise = (): Exercise => ({
  name: 'lookup',
  title: t('A lookup in Chord'),
  question: t('Which nodes does the lookup visit, and which fingers does it use?'),
  pictured: 'chord-van-steen',
  fields: [
    idsField(),
    { name: 'bits', label: t('Bits') },
    { name: 'key', label: t('Key') },
    { name: 'start', label: t('Start node') },
    {
      name: 'end',
      label: t('Hops are counted'),
      isWide: true,
      options: [
        ['owner', t('to the owner (van Steen)')],
        ['predecessor', t('to its predecessor (Stoica)')],
      ],
    },
  ],
  examples: [
    ['van Steen', { ...VAN_STEEN, key: '26', start: '1', end: 'owner' }],
    ['Stoica', { ...PAPER, key: '54', start: '8', end: 'predecessor' }],
    [t('Own key'), { ...VAN_STEEN, key: '26', start: '28', end: 'owner' }],
  ],
  everyUs: 100_000,
  writeScenario(fields) {
    const ring = readRing(fields);
    const [key, start] = [readNumber(fields, 'key', 0, ring.last), readMember(fields, 'start', ring)];
    return `system: chord
duration: 3s
config: { ${ring.settings}, routing: recursive, routeBy: fingers, resolve: ${fields.end}, maintenance: off }
network: { latency: 100ms }
script: [{ at: 100ms, lookup: { node: ${start}, key: ${key} } }]
expect: { lookups correct: 100% }`;
  },
  paths: ['route.path.id', 'owner.id', 'route.key', 'route.hops'],
  readAnswer({ numbers: [path, [owner], [key], [hops]] }, { start }) {
    const nodes = [Number(start), ...path, owner];
    return {
      text: nodes.filter((id, index) => id !== nodes[index - 1]).join(' → '),
      detail: `${t('Node {owner} owns key {key}.', { owner, key })} ${t('Hops: {n}.', { n: hops })}`,
    };
  },
  explainStep: explainHop,
});

/** While the lookup is on its way: the row that its latest hop uses. */
function explainHop({ scene: { arrows, tables = [] }, peers }: PageState): string | null {
  const arrow = arrows.at(-1);
  if (arrow === undefined || arrow.fate !== 'sent') return null;
  const [from, to] = [peers[arrow.from].name, peers[arrow.to].name];
  if (arrow.message.kind !== 'findSuccessor') return t('Node {from} sends the result to node {to}.', { from, to });
  const row = tables.find(({ process }) => process === arrow.from)?.rows.findIndex(({ isUsed }) => isUsed) ?? -1;
  return row < 0
    ? t('Node {from} forwards the lookup to node {to}.', { from, to })
    : t('Node {from} forwards the lookup to its finger {row}, node {to}.', { from, to, row: row + 1 });
}

export const fingersExercise = (): Exercise => ({
  name: 'fingers',
  title: t('A join or a crash'),
  question: t('Which rows of which finger tables change?'),
  pictured: 'chord-crash',
  fields: [
    idsField(),
    { name: 'bits', label: t('Bits') },
    { name: 'node', label: t('Node') },
    {
      name: 'event',
      label: t('Event'),
      options: [
        ['join', t('joins')],
        ['crash', t('crashes')],
      ],
    },
  ],
  examples: [
    [t('7 joins'), { ...VAN_STEEN, node: '7', event: 'join' }],
    [t('18 crashes'), { ...VAN_STEEN, node: '18', event: 'crash' }],
  ],
  everyUs: 1_000_000,
  writeScenario(fields) {
    const ring = readRing(fields);
    const joins = fields.event === 'join';
    const node = joins ? readNumber(fields, 'node', 0, ring.last) : readMember(fields, 'node', ring);
    if (joins && ring.ids.includes(node)) throw new FieldError('node', t('{id} is on the ring already.', { id: node }));
    const other = ring.ids.find((id) => id !== node);
    // Each node refreshes one finger a second. The second pass sees the repaired successors.
    const seconds = 2 * ring.bits + 6;
    return `system: chord
duration: ${seconds + 1}s
config: { ${ring.settings}, stabilize: 1s, fixFingers: 1s }
script:
  - { at: 1s, ${joins ? `join: { id: ${node}, via: ${other} }` : `crash: ${node}`} }
  - { at: ${seconds}s, fingerChanges: { node: ${other} } }
expect: { finger changes correct: 100% }`;
  },
  readAnswer: ({ response }, { node, event }) => ({
    text: t('{n} row changes.|{n} rows change.', { n: response?.table?.rows.length ?? 0 }),
    detail:
      event === 'join'
        ? t('The table of node {id} is new, so its rows do not count.', { id: Number(node) })
        : undefined,
    table: response?.table,
  }),
  explainStep({ scene: { tables = [] }, answers }, { node, event }, { response }) {
    if (answers.length > 0) return null;
    const id = Number(node);
    // A step can come after the first updates, so its count needs the total beside it.
    const updated = tables.flatMap(({ rows }) => rows).filter(({ state }) => state === 'changed').length;
    const progress = t('Rows updated so far: {n} of {all}.', { n: updated, all: response?.table?.rows.length ?? 0 });
    const change = event === 'join' ? t('Node {id} joins.', { id }) : t('Node {id} has crashed.', { id });
    // A large ring has no tables in its picture.
    return tables.length === 0 ? change : `${change} ${progress}`;
  },
});
