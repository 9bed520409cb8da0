/** The cells of the map: each system and main option, at other sizes, latencies and loss rates. */

const load = (rate: string, ...operations: string[]) =>
  `duration: 45s, workload: [${operations.map((name) => `${name}: { rate: ${rate}, from: 10s, until: 30s }`)}]`;

/** Each option is a list of overrides. The empty one gives the defaults. */
const SYSTEMS = {
  supernode: { scenario: `variant: hardened, ${load('5/s', 'find')}`, options: ['', 'config.supernodes=1'] },
  chord: {
    scenario: `variant: paper, ${load('3/s', 'lookup', 'upload', 'download')}`,
    options: ['', 'variant=correct config.successors=3', 'config.routing=recursive'],
  },
  superpeer: {
    scenario: `variant: hardened, ${load('3/s', 'search', 'download')}`,
    options: [
      '',
      'config.redundancy=2',
      'config.balancer=false',
      'config.forward=sequential',
      'config.topology=ring config.ttl=2',
    ],
  },
  news: {
    scenario: `variant: hardened, ${load('3/s', 'publish', 'read')}`,
    options: ['', 'config.standby=true', 'config.agents=2 config.healthAtRequest=true'],
  },
  gossip: {
    scenario:
      'variant: hardened, config: { strategy: described }, duration: 200s, workload: { whoHas: { rate: 5/s, from: 160s } }',
    options: ['', 'config.strategy=push-pull', 'config.strategy=rumor', 'config.topology=ring', 'config.topology=grid'],
  },
};

/** Nodes, latency in milliseconds, and loss in percent. Large networks are costly, so they have few cells. */
const POINTS = [
  ...[1, 100, 150, 200, 300].flatMap((latency) => [0, 5, 10].map((loss) => [16, latency, loss])),
  [4, 1, 0],
  [4, 50, 10],
  [4, 300, 1],
  [32, 50, 2],
  [64, 100, 10],
  [200, 50, 0],
];

export const ROWS = Object.entries(SYSTEMS).flatMap(([system, { scenario, options }]) =>
  options.map((option) => ({
    name: `${system} ${option}`.trim(),
    system,
    scenario: `{ system: ${system}, ${scenario} }`,
    cells: POINTS.map(([nodes, ms, loss]) =>
      `nodes=${nodes} network.latency=${ms}ms network.loss=${loss}% ${option}`.trim().split(' '),
    ),
  })),
);
