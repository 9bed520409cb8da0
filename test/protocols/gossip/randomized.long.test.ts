/**
 * Small runs of gossip with each strategy, trait and topology, and many faults. A checksum that differs says whether
 * the peers, or a part of the screen, have changed. `-u` writes the new text.
 */

import { expect, test } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { roughRun } from '../../support/protocols/news/random-run.ts';

const USUAL = {
  ...{ t1: '3s', t2: '500ms', t3: '700ms', t4: '1s', expiry: '7s', certificateFor: '4s', maxAge: '4s' },
  ...{ suspicion: '4s', slack: '200ms', files: 2, catalogue: 5, listed: 7 },
};

const REST = `
nodes: 5
duration: 40s
workload:
  - whoHas: { rate: 1/s }
  - whoIsThere: { rate: 0.3/s }
  - filesOf: { rate: 0.5/s }
  - filesOf: { rate: 0.3/s, quorum: 3 }
  - publish: { rate: 0.1/s, quorum: 2 }
  - addFile: { rate: 0.3/s }
  - removeFile: { rate: 0.3/s }
faults:
  - { at: 4s, join: 1 }
  - { at: 6s, crash: n3 }
  - { at: 8s, scale: { peers: 6 } }
  - { at: 10s, crash: { nodes: n1, restart: after 1s } }
  - { at: 14s, isolate: { nodes: n0, for: 9s } }
  - { at: 20s, pause: { nodes: n4, for: 5s } }
  - { at: 28s, leave: n5 }`;

const LOSSY = 'network: { latency: { exponential: 80ms }, loss: 10%, duplicate: 5% }';
const INSTANT = 'network: { latency: 0s }';

type Case = readonly [name: string, head: string, config: object];

const RUMORS = ['push', 'pull', 'push-pull'].flatMap((direction) =>
  ['feedback', 'blind', 'heard'].flatMap((response, i): Case[] => {
    const config = (stop: string) => ({ strategy: 'rumor', rumor: { direction, response, stop, k: 2 } });
    const variant = `variant: ${i === 1 ? 'described' : 'hardened'}`;
    return [
      [`rumor, ${direction}, ${response}, coin`, `${variant}\n${LOSSY}`, config('coin')],
      [`rumor, ${direction}, ${response}, counter, in rounds`, INSTANT, { ...config('counter'), phase: 'together' }],
    ];
  }),
);

const CASES: readonly Case[] = [
  ...['described', 'push', 'pull', 'push-pull'].flatMap((strategy): Case[] => [
    [`${strategy}, with flaws`, `variant: described\n${LOSSY}`, { strategy }],
    [
      `${strategy}, hardened, in rounds`,
      `${INSTANT}\nmeasure: { from: 15s }`,
      { strategy, phase: 'together', fanout: 2 },
    ],
  ]),
  ...RUMORS,
  ...Object.keys(gossip.variants.described.traits).map(
    (trait): Case => [`only ${trait}`, `variant: described\ntraits: { ${trait}: true }\n${LOSSY}`, {}],
  ),
  ...['line', 'ring', 'imperfect grid', '3D grid'].map((topology): Case => [topology, LOSSY, { topology }]),
  ...['never', 'rounds', 'arrivals'].map(
    (stop): Case => [`push-sum, stop ${stop}`, LOSSY, { t2: '2s', t3: '2s', pushSum: { every: '300ms', stop } }],
  ),
  ['nothing expires', LOSSY, { expiry: 'never', suspicion: 'never', publishers: 3 }],
];

test('the runs have not changed', async () => {
  const texts = CASES.map(([name, head, config], seed) => {
    const scenario = `seed: ${seed + 1}\n${head}\nconfig: ${JSON.stringify({ ...USUAL, ...config })}`;
    return `# ${name}\n${roughRun(gossip, scenario + REST)}`;
  });
  await expect(texts.join('\n')).toMatchFileSnapshot('testdata/rough-runs.txt');
});
