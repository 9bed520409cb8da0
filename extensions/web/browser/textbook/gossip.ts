/** Exercises on replication: the residue of a rumor, and read and write quorums. */
import { t } from '../language/t.ts';
import { type Exercise, readNumber } from './exercise.ts';

/** The share s of nodes that a rumor misses solves s = exp(−(k + 1)(1 − s)): Demers et al. 1987, section 1.4. */
function predictResidue(k: number): number {
  let share = 0;
  for (let round = 0; round < 100; round++) share = Math.exp(-(k + 1) * (1 - share));
  return share;
}

const formatShare = (share: number) => `${(100 * share).toFixed(1)} %`;

export const rumorExercise = (): Exercise => ({
  name: 'rumor',
  title: t('The residue of a rumor'),
  question: t('A node loses interest with probability 1/k when its contact knows the rumor. How many never hear it?'),
  pictured: 'rumor-k1',
  fields: [
    { name: 'k', label: 'k' },
    { name: 'nodes', label: t('Nodes') },
    { name: 'seed', label: t('Seed') },
  ],
  examples: ['1', '2'].map((k) => [`k = ${k}`, { k, nodes: '400', seed: '1' }]),
  everyUs: 2_000_000,
  writeScenario(fields) {
    const k = readNumber(fields, 'k', 1, 5);
    // The last infective node needs about k · ln(nodes) rounds to lose interest.
    return `system: gossip
nodes: ${readNumber(fields, 'nodes', 4, 1000)}
seed: ${readNumber(fields, 'seed', 0, 999_999)}
duration: ${20 + 20 * k}s
config: { strategy: rumor, rumor: { stop: coin, k: ${k} }, publishers: 1, updates: once, t2: 1s }
expect: { infective peers: 0 }`;
  },
  readAnswer: ({ metrics }, { k }) => ({
    text: t('The residue is {share}.', { share: formatShare(metrics.residue ?? 0) }),
    detail: t('That is one run. For many nodes, theory predicts {share}.', {
      share: formatShare(predictResidue(Number(k))),
    }),
  }),
});

export const quorumExercise = (): Exercise => ({
  name: 'quorum',
  title: t('Read and write quorums'),
  question: t('The two sets overlap as little as possible. Does the read see the write?'),
  pictured: 'quorum',
  fields: [
    { name: 'n', label: t('Replicas N') },
    { name: 'r', label: t('Read R') },
    { name: 'w', label: t('Write W') },
  ],
  examples: [
    ['R + W > N', { n: '12', r: '3', w: '10' }],
    ['R + W = N', { n: '12', r: '5', w: '7' }],
    ['R = 1, W = N', { n: '12', r: '1', w: '12' }],
  ],
  everyUs: 50_000,
  writeScenario(fields) {
    const n = readNumber(fields, 'n', 2, 40);
    const [r, w] = [readNumber(fields, 'r', 1, n), readNumber(fields, 'w', 1, n)];
    return `system: gossip
nodes: ${n}
duration: 3s
config: { strategy: none, quorums: consecutive, publishers: 1, updates: once }
network: { latency: 50ms }
script:
  - { at: 1s, publish: { node: n0, quorum: ${w} } }
  - { at: 2s, filesOf: { node: n${n - r}, peer: n0, quorum: ${r} } }`;
  },
  explainStep({ followedId, answers }, { r, w }) {
    if (answers.length === 2) return null;
    return followedId === 1
      ? t('The read asks {n} replica.|The read asks {n} replicas.', { n: Number(r) })
      : t('The write goes to {n} replica.|The write goes to {n} replicas.', { n: Number(w) });
  },
  readAnswer: ({ steps }, { n, r, w }) => ({
    text:
      steps.at(-1)?.answers[0]?.verdict === 'fresh'
        ? t('The read returns the latest version.')
        : t('The read misses the write.'),
    detail: explainQuorums(Number(n), Number(r), Number(w)),
  }),
});

/** Gifford's two rules. Only the first one decides what the read returns. */
function explainQuorums(n: number, r: number, w: number): string {
  const numbers = { sum: r + w, all: n };
  const reason =
    r + w > n
      ? t('R + W = {sum} > N = {all}, so the read set always overlaps the write set.', numbers)
      : t('R + W = {sum} ≤ N = {all}, so the read set need not overlap the write set.', numbers);
  const secondRule =
    2 * w > n
      ? t('A separate rule is about two writes: 2 W > N, so they always overlap.')
      : t('A separate rule is about two writes: 2 W ≤ N, so they can miss each other.');
  return `${reason} ${secondRule}`;
}
