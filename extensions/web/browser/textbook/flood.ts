/** Exercises on flooding with a TTL: on a tree, and on a grid, where messages meet. */
import { t } from '../language/t.ts';
import { type Exercise, FieldError, readNumber } from './exercise.ts';

/** A larger graph cannot be read. */
const MAX_NODES = 400;
const MAX_TTL = 12;

const writeFlood = (topology: string, nodes: number, start: number, ttl: number) => `system: superpeer
variant: hardened
duration: 4s
participants: { client: { role: peer, via: superpeer-${start} } }
config: { topology: ${topology}, superpeers: ${nodes}, ttl: ${ttl}, balancer: false, searchDeadline: 5s, phase: together }
network: { latency: 50ms }
script: [{ at: 1s, search: { node: client, resource: song.mp3 } }]`;

const flood: Pick<Exercise, 'everyUs' | 'readAnswer' | 'explainStep'> = {
  everyUs: 50_000,
  // A node that the query has reached shows its TTL as a symbol.
  explainStep: ({ scene }, { start, ttl }) =>
    scene.marks.filter(({ symbol }) => symbol !== undefined).length > 1
      ? null
      : t('Node {start} sends the query to its neighbours, with TTL {ttl}.', { start, ttl }),
  readAnswer: ({ metrics }) => ({
    text: t('The query reaches {n} node.|The query reaches {n} nodes.', { n: metrics['superpeers reached'] ?? 0 }),
    detail: t('Messages: {messages}. Duplicates: {duplicates}.', {
      messages: metrics['lookups per search'] ?? 0,
      duplicates: metrics['duplicate lookups'] ?? 0,
    }),
  }),
};

export const treeExercise = (): Exercise => ({
  ...flood,
  name: 'tree',
  title: t('A flood on a tree'),
  question: t('How many nodes does a query reach before its TTL runs out?'),
  pictured: 'flood-tree',
  fields: [
    { name: 'degree', label: t('Children') },
    { name: 'levels', label: t('Levels') },
    { name: 'ttl', label: 'TTL' },
    { name: 'start', label: t('Start node') },
  ],
  examples: [
    [t('From the root'), { degree: '3', levels: '4', ttl: '2', start: '1' }],
    [t('From a leaf'), { degree: '2', levels: '5', ttl: '4', start: '16' }],
  ],
  writeScenario(fields) {
    const [degree, levels] = [readNumber(fields, 'degree', 2, 10), readNumber(fields, 'levels', 2, 8)];
    const nodes = (degree ** levels - 1) / (degree - 1);
    if (nodes > MAX_NODES)
      throw new FieldError('levels', t('This tree has {nodes} nodes. The limit is {max}.', { nodes, max: MAX_NODES }));
    const ttl = readNumber(fields, 'ttl', 1, MAX_TTL);
    return writeFlood(`tree, children: ${degree}`, nodes, readNumber(fields, 'start', 1, nodes), ttl);
  },
});

export const gridExercise = (): Exercise => ({
  ...flood,
  name: 'grid',
  title: t('A flood on a grid'),
  question: t('How many messages does a query cost, and how many are duplicates?'),
  pictured: 'flood-grid',
  fields: [
    { name: 'side', label: t('Side') },
    { name: 'ttl', label: 'TTL' },
    { name: 'start', label: t('Start node') },
  ],
  examples: [
    [t('From the middle'), { side: '7', ttl: '3', start: '25' }],
    [t('From a corner'), { side: '5', ttl: '4', start: '1' }],
  ],
  writeScenario(fields) {
    const side = readNumber(fields, 'side', 2, Math.sqrt(MAX_NODES));
    const ttl = readNumber(fields, 'ttl', 1, MAX_TTL);
    return writeFlood('grid', side * side, readNumber(fields, 'start', 1, side * side), ttl);
  },
});
