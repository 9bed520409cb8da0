/**
 * Small runs of news with each trait, odd settings and many faults. A checksum that differs says which role, or which
 * part of the screen, has changed. `-u` writes the new text.
 */
import { expect, test } from 'vitest';
import { news } from '../../../protocols/news/index.ts';
import { roughRun } from '../../support/protocols/news/random-run.ts';

const USUAL = {
  ...{ users: 3, administrators: 2, areas: 2, agents: 2, commissions: 2, replicas: 2, compactAfter: 3 },
  ...{ healthEvery: '2s', healthTimeout: '400ms', enrolEvery: '1500ms', retryAfter: '200ms', giveUpAfter: '3s' },
  ...{ clientTimeout: '900ms', gatewayTimeout: '600ms', databaseTimeout: '350ms' },
};
const PAIR = { standby: true, shipEvery: '250ms', shipTimeout: '200ms', takeoverAfter: '600ms' };

const WORK = `
workload:
  - publish: { rate: 2/s }
  - read: { rate: 1/s }
  - read: { rate: 2/s, unread: true }
  - deleteNews: { rate: 0.5/s }
  - subscribe: { rate: 1/s }
  - unsubscribe: { rate: 0.2/s }
  - addArea: { rate: 0.3/s }
  - deleteArea: { rate: 0.2/s }
  - listAreas: { rate: 0.3/s }
  - listSubscriptions: { rate: 0.3/s }
  - logout: { rate: 0.1/s }
  - login: { rate: 0.7/s }
  - register: { rate: 0.1/s }`;

const SERVICES = `
faults:
  - { at: 2s, crash: { nodes: commission1, restart: after 4s } }
  - { at: 4s, crash: { nodes: agent1, restart: after 2s } }
  - { at: 5s, crash: { nodes: user2, restart: after 500ms } }
  - { at: 7s, pause: { nodes: commission2-1, for: 2s } }
  - { at: 8s, leave: commission1-1 }
  - { at: 9s, join: 2 }
  - { at: 10s, scale: { commission3: 1 } }
  - { at: 11s, isolate: { nodes: commission2, for: 3s } }
  - { at: 13s, crash: { nodes: database, restart: after 1s } }
  - { at: 15s, crash: { nodes: [commission1, commission2, commission3], restart: after 2s } }`;

const DATABASES = `
faults:
  - { at: 2s, crash: { nodes: database, restart: after 1500ms } }
  - { at: 5s, isolate: { nodes: standby, for: 1500ms } }
  - { at: 8s, pause: { nodes: database, for: 1200ms } }
  - { at: 10s, crash: { nodes: arbiter, restart: after 2s } }
  - { at: 10500ms, crash: { nodes: standby, restart: after 700ms } }
  - { at: 13s, partition: { between: [database, standby], for: 1500ms } }
  - { at: 16s, crash: { nodes: [database, standby], restart: after 300ms } }`;

const LOSSY = 'network: { latency: { exponential: 25ms }, loss: 3% }';
const FAST = 'network: { latency: { exponential: 8ms } }';
const SLOW = 'network: { latency: { exponential: 50ms } }';

type Case = readonly [name: string, head: string, config: object, faults: string];

const CASES: readonly Case[] = [
  ...['described', 'hardened'].flatMap((name): Case[] => {
    const variant = `variant: ${name}`;
    const queues = { queueLimit: 1, workTime: '70ms', transactionTime: '5ms' };
    return [
      [`${name}, services fail`, `${variant}\n${LOSSY}`, {}, SERVICES],
      [`${name}, slow network and warm-up`, `${variant}\n${SLOW}\nmeasure: { from: 6s }`, {}, SERVICES],
      [`${name}, as programmed`, `${variant}\n${LOSSY}`, { healthAtRequest: true, loginRegisters: true }, SERVICES],
      [`${name}, short queues and readings`, `${variant}\n${FAST}`, { ...queues, readLimit: 2 }, SERVICES],
      [`${name}, databases fail`, `${variant}\n${LOSSY}`, PAIR, DATABASES],
      [`${name}, slow databases fail`, `${variant}\n${FAST}`, { ...PAIR, transactionTime: '15ms' }, DATABASES],
    ];
  }),
  ...Object.keys(news.variants.described.traits).map((trait): Case => {
    const isOfPair = trait === 'promotesStandby';
    return [
      `only ${trait}`,
      `traits: { ${trait}: true }\n${LOSSY}`,
      isOfPair ? PAIR : {},
      isOfPair ? DATABASES : SERVICES,
    ];
  }),
];

test('the runs have not changed', async () => {
  const texts = CASES.map(([name, head, config, faults], seed) => {
    const scenario = `seed: ${seed + 1}\nduration: 20s\n${head}\nconfig: ${JSON.stringify({ ...USUAL, ...config })}`;
    return `# ${name}\n${roughRun(news, scenario + WORK + faults)}`;
  });
  await expect(texts.join('\n')).toMatchFileSnapshot('rough-runs.txt');
});
