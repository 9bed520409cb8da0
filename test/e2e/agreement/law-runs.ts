/** The runs on which the laws of `laws.ts` are checked: the five starters, each with its variants and each kind of fault. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { loadText } from '../../support/load-text.ts';

const rate = (operation: string, perSecond: number, more = '') =>
  `{ ${operation}: { rate: ${perSecond}/s, from: 15s${more} } }`;

/** Each starter in a small size. `settings` are alternatives, and `victims` has each role. */
export const STARTERS = {
  chord: {
    size: ['nodes=8', 'config.idBits=10'],
    variants: ['described', 'paper', 'correct'],
    settings: [[], ['config.replicas=2'], ['config.routing=recursive']],
    victims: ['n3', 'n5'],
    reads: [rate('lookup', 1), '{ upload: { rate: 10/s, count: 20 } }', rate('download', 1), rate('info', 0.3)],
    writes: [rate('upload', 1, ', file: a.txt'), rate('download', 1, ', file: a.txt')],
  },
  gossip: {
    size: ['nodes=6', 'script=', 'config.listed=8'],
    variants: ['described', 'hardened'],
    settings: [[], ['config.topology=line'], ['config.maxAge=38s']],
    victims: ['n1', 'n0'],
    reads: [rate('whoHas', 2), rate('filesOf', 1), rate('whoIsThere', 0.5)],
    writes: [
      rate('addFile', 0.1),
      rate('publish', 0.5, ', by: n0, quorum: 4'),
      rate('filesOf', 1, ', peer: n0, quorum: 3'),
    ],
  },
  news: {
    size: ['nodes=4', 'config.readLimit=10'],
    variants: ['described', 'hardened'],
    settings: [[], ['config.standby=false'], ['config.agents=1']],
    victims: ['commission1', 'commission1-1', 'agent1', 'database', 'user1'],
    reads: [rate('read', 0.7), rate('listAreas', 0.2)],
    writes: [rate('publish', 0.5), rate('read', 0.3, ', unread: true')],
  },
  supernode: {
    size: ['nodes=9', 'config.filesPerNode=3', 'config.copiesPerFile=2'],
    variants: ['described', 'hardened'],
    settings: [[], ['config.supernodes=1']],
    victims: ['supernode-1', 'node-2'],
    reads: [rate('find', 2), rate('search', 0.5), rate('alive', 1)],
    writes: [rate('addResource', 0.5), rate('removeResource', 0.5), rate('findMany', 0.5)],
  },
  superpeer: {
    size: ['nodes=8', 'config.numFiles=3', 'config.copiesPerFile=2'],
    variants: ['described', 'hardened'],
    settings: [[], ['config.redundancy=2'], ['config.topology=line', 'config.ttl=3']],
    victims: ['superpeer-2', 'peer-2'],
    reads: [
      rate('search', 2),
      rate('download', 0.3),
      rate('listResources', 1),
      rate('listSuperpeers', 0.5),
      rate('whichSuperpeer', 0.5),
    ],
    writes: [rate('addResource', 0.5), rate('removeResource', 0.5), rate('upload', 0.3)],
  },
};

export const FAULTS = {
  crash: (victim) => `crash: ${victim}`,
  'quick restart': (victim) => `crash: { nodes: ${victim}, restart: after 500ms }`,
  'late restart': (victim) => `crash: { nodes: ${victim}, restart: after 20s }`,
  'many crashes': () => 'crash: any 40%',
  'restart of all': () => 'crash: { nodes: all, restart: after 5s }',
  'host crash': (victim) => `crashHost: ${victim}`,
  leave: (victim) => `leave: ${victim}`,
  join: () => 'join: 2',
  'short pause': (victim) => `pause: { nodes: ${victim}, for: 3s }`,
  pause: (victim) => `pause: { nodes: ${victim}, for: 35s }`,
  isolation: (victim) => `isolate: { nodes: ${victim}, for: 35s }`,
  partition: () => 'partition: { between: [any 50%, rest], for: 25s }',
  'one-way partition': () => 'partition: { between: [any 30%, rest], one-way: true, for: 10s }',
  'slow links': () => 'degrade: { latency: { exponential: 2s }, for: 10s }',
  'lossy links': () => 'degrade: { loss: 60%, for: 15s }',
  'clock jumps ahead': (victim) => `skew: { nodes: ${victim}, by: 60s }`,
  'clock jumps back': (victim) => `skew: { nodes: ${victim}, by: -60s }`,
  'clocks ahead for a while': () => 'skew: { nodes: any 50%, by: 20s, for: 10s }',
  'clocks behind for a while': () => 'skew: { nodes: any 50%, by: -30s, for: 20s }',
  'full disks': () => 'disk: { nodes: any 50%, writes: refused, for: 10s }',
  'slow disks': () => 'disk: { nodes: all, latency: 3s, for: 15s }',
  'lost writes': (victim) => `disk: { nodes: ${victim}, writes: lost, for: 15s }`,
};

export interface LawRun {
  readonly system: string;
  readonly variant: string;
  readonly seed: number;
  readonly settings: readonly string[];
  readonly hasWrites: boolean;
  readonly hasChurn: boolean;
  readonly faults: readonly { readonly atMs: number; readonly kind: string; readonly victim: string }[];
}

/** One to three faults, which often overlap. */
export function anyRun(system: string): fc.Arbitrary<LawRun> {
  const { variants, settings, victims } = STARTERS[system];
  const fault = fc.record({
    atMs: fc.noBias(fc.integer({ min: 25_000, max: 50_000 })),
    kind: fc.noBias(fc.constantFrom(...Object.keys(FAULTS))),
    victim: fc.constantFrom(...victims),
  });
  return fc.record({
    system: fc.constant(system),
    variant: fc.constantFrom(...variants),
    seed: fc.nat(1e6),
    settings: fc.constantFrom(...settings),
    hasWrites: fc.boolean(),
    hasChurn: fc.noBias(fc.constantFrom(false, false, false, false, true)),
    faults: fc.array(fault, { minLength: 1, maxLength: 3 }),
  });
}

/** The edits of the starter, as `--set` takes them. The network loses nothing. */
function listOverrides({ system, variant, seed, settings, hasWrites, hasChurn, faults }: LawRun): readonly string[] {
  const { size, reads, writes } = STARTERS[system];
  // In a line, no peer has enough neighbours for a quorum.
  const fits = (entry: string) => !(entry.includes('quorum') && settings.includes('config.topology=line'));
  return [
    ...['network.loss=0%', 'expect=', 'measure=', 'duration=150s', 'cool-down=20s', ...size, ...settings],
    ...(hasChurn ? ['churn={ joins: 4/min, crashes: 4/min, from: 20s, until: 70s }'] : []),
    `variant=${variant}`,
    `seed=${seed}`,
    `workload=[${[...reads, ...(hasWrites ? writes.filter(fits) : [])].join(', ')}]`,
    `faults=[${faults.map(({ atMs, kind, victim }) => `{ at: ${atMs}ms, ${FAULTS[kind](victim)} }`).join(', ')}]`,
  ];
}

export function planRun(run: LawRun) {
  const file = `scenarios/start/${run.system}.yaml`;
  return loadText(readFileSync(file, 'utf8'), { file, overrides: listOverrides(run) }).plan;
}

/** The command that repeats the run. */
export const toCommand = (run: LawRun) =>
  `./peerscope start/${run.system} ${listOverrides(run)
    .map((each) => `--set "${each}"`)
    .join(' ')}`;
