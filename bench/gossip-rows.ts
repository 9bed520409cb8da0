/** One rumor among a hundred thousand peers: how long until all of them have it. */
import { gossip } from '../protocols/gossip/index.ts';
import { planOf, SECOND, Simulation } from '../sim/index.ts';
import { asCount, asGiB, asSeconds, type Benchmark, compareWithTargets } from './benchmark.ts';
import { peakBytes, threadUs } from './measure.ts';

const PEERS = 100_000;
const MAX_ROUNDS = 60;
/** One update, made by n0 at time 0; nothing else goes on. */
const ONE_UPDATE = {
  publishers: 1,
  t1: '1d',
  t2: '1s',
  phase: 'together',
  expiry: 'never',
  suspicion: 'never',
  files: 1,
};

export const rumorRow: Benchmark = {
  name: 'gossip, 100,000 peers, one rumor to all',
  run() {
    const started = threadUs();
    const durationUs = MAX_ROUNDS * SECOND;
    // Every peer does anti-entropy with a random other once a second; n0 has an update at time 0.
    const plan = planOf(gossip, {
      nodes: PEERS,
      durationUs,
      sampleUs: durationUs,
      settings: { ...ONE_UPDATE, strategy: 'push-pull' },
    });
    const simulation = new Simulation(plan);
    const { gauges } = plan.system;
    const coverage = () => gauges?.(simulation.world, simulation.judged).coverage ?? 0;
    while (coverage() < 1 && !simulation.finished) simulation.runUntil(simulation.nowUs + SECOND);
    const seconds = (threadUs() - started) / 1e6;
    const reached = coverage();
    if (reached < 1) throw new Error(`after ${MAX_ROUNDS} rounds only ${reached} of the peers had it`);
    const rounds = Math.round(simulation.nowUs / SECOND);
    const details = `${rounds} rounds of push-pull, ${asCount(simulation.events)} events, ${asGiB(peakBytes())} at most`;
    return compareWithTargets(seconds, { better: 'less', goal: 10, format: asSeconds }, details);
  },
};
