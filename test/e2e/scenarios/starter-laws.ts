/** What theory says about the sweeps of each starter file. The ranges allow for the noise of a few seeds. */

interface Effect {
  measure(first: number, last: number): number;
  readonly least: number;
  readonly most: number;
}

const times = (least: number, most: number): Effect => ({ measure: (first, last) => last / first, least, most });
/** Durations are in microseconds, and shares between 0 and 1. */
const plus = (least: number, most = Infinity): Effect => ({ measure: (first, last) => last - first, least, most });

/** The sweep is written as for `--vary`, and the effect is that from its first level to its last. */
export type Law = readonly [sweep: string, metric: string, effect: Effect, reason: string, study?: object];

const given = (set: object, repeat = 2) => ({ set, repeat });
const crash = (nodes: string) => given({ 'faults.0.crash': nodes });
/** Fingers and a second join would save the ring too. */
const ONLY_SUCCESSORS = given({
  'faults.0.crash': 'any 25%',
  'traits.fallsBackOnFingers': false,
  'traits.rejoinsWhenIsolated': false,
});
const LOSSY = given({ 'network.loss': '20%' });
/** A detection time is uniform within a period, so its mean needs many runs. */
const UNTIL_DETECTED = { duration: '35s' };

// biome-ignore format: a table, with one law in each line
export const LAWS: Readonly<Record<string, readonly Law[]>> = {
  chord: [
    ['nodes=8,16,32', 'path length', plus(0.7, 1.3), '½ log₂ N hops'],
    ['config.stabilize=1s,8s', 'maintenance rate', plus(-2.3, -1.4), 'two messages in each period: 2/8 − 2/1'],
    ['network.latency=20ms,100ms', 'lookups latency', times(3.5, 5.5), 'linear, plus retransmissions'],
    ['faults.0.crash=any 10%,any 75%', 'hit rate', plus(-0.9, -0.1), 'a file is lost with probability p³'],
    ['config.idBits=16,32', 'path length', times(0.9, 1.1), 'it depends on N, not on m'],
    ['config.routeBy=fingers,successor', 'path length', times(3, 5), 'N/2 hops against ½ log₂ N'],
    ['config.successors=1,4', 'lookups correct', plus(0.1), 'a longer list survives more crashes', ONLY_SUCCESSORS],
    ['config.replicas=1,3', 'hit rate', plus(0.03), 'a file is lost with probability p^k', crash('any 25%')],
    ['config.virtualNodes=1,4', 'keys per host max', times(0.3, 0.9), 'a sum of arcs varies less than one arc'],
    ['config.rpcTimeout=2s,300ms', 'false suspicions', plus(10), 'a retransmission outlasts the timeout'],
    ['workload.lookup.rate=1/s,5/s', 'maintenance rate', times(0.95, 1.05), 'timers decide it, not the demand'],
  ],
  gossip: [
    ['config.fanout=1,2,4', 'rounds to 100%', times(0.3, 0.6), '1 / log(1 + fanout)'],
    ['nodes=8,32', 'rounds to 100%', plus(0.8, 2.5), 'log₃ N + O(log log N)'],
    ['network.loss=0%,30%', 'rounds to 100%', times(1.6, 3), 'an exchange succeeds with probability 0.7² or 0.7³'],
    ['config.strategy=push,pull', 'rounds to 100%', times(0.6, 1), 'pull squares the uninformed share, push divides it by e'],
    ['faults.0.crash=any 10%,any 50%', 'queries good', plus(-1, -0.05), 'more results name a dead peer'],
    ['nodes=8,32', 'send rate', times(1.5, 4.5), 'a digest has a header, and an entry for each peer'],
    ['config.strategy=push-pull,push', 'rounds to 100%', times(1.6, 2.6), 'log₂ N + ln N against log₃ N'],
    ['config.strategy=push-pull,rumor', 'residue', plus(0.05, 0.5), 'a rumor dies out early', given({ 'config.updates': 'once', 'config.maxAge': '1h' })],
    ['config.t2=1s,2s', 'time to 90%', times(1.7, 2.2), 'the same number of rounds'],
    ['config.t1=10s,20s', 'result age', plus(3e6, 8e6), 'half a period, plus the time to spread'],
    ['config.topology=full,grid', 'rounds to 100%', times(1.4, 6), 'a diameter of 6 against 1'],
    ['config.expiry=40s,80s', 'queries good', plus(-1, -0.02), 'a dead peer is named until its list expires', crash('any 25%')],
    ['workload.whoHas.rate=2/s,9/s', 'send rate', times(0.95, 1.05), 'queries are local'],
  ],
  news: [
    ['config.replicas=1,3', 'readings latency', plus(-80e3, -25e3), 'an M/D/1 queue at half load waits half a service time'],
    ['config.healthEvery=1s,5s,20s', 'mean failover time', plus(2e6, 7e6), 'a third of a period for two agents, unless a retry comes first', given(UNTIL_DETECTED, 10)],
    ['variant=described,hardened', 'mean failover time', times(0, 0.4), 'a retry causes a check', given({ ...UNTIL_DETECTED, 'config.healthEvery': '20s', 'config.retryAfter': '500ms' }, 5)],
    ['workload.read.rate=2/s,50/s', 'readings latency', times(1.02, 3), 'three replicas queue at 51 of their 60 requests a second'],
    ['faults.0.crash=busiest,primary', 'mean failover time', plus(0.7e6, 2e6), 'the standby waits for 2 s, a client for about 0.5 s'],
    ['nodes=10,40', 'readings latency', times(0.9, 1.1), 'the rates are totals'],
    ['config.agents=1,2', 'availability', plus(0.05), 'no single point of failure', crash('agent1')],
    ['config.standby=false,true', 'availability', plus(0.75, 0.9), 'the primary is down for 100 of 120 s', crash('primary')],
    ['config.clientTimeout=6s,200ms', 'retries', plus(0.02), 'a timeout below the response time'],
    ['config.workTime=100ms,300ms', 'readings latency', plus(180e3, 400e3), 'the service time, plus queueing'],
    ['network.latency=10ms,100ms', 'readings latency', plus(2.4e6, 3.6e6), 'about 30 latencies'],
  ],
  supernode: [
    ['config.supernodes=3,5,9', 'datagrams per search', times(12, 40), 'S² datagrams for a share 1 − 1/S, where S = 2 and 8 survive'],
    ['network.loss=0%,20%', 'finds latency', times(1.3, 4), 'retransmissions'],
    ['config.healthEvery=2s,10s', 'detection time mean', times(2.5, 6), '1.5 periods for two strikes, or less after a report', given(UNTIL_DETECTED, 10)],
    ['variant=described,hardened', 'hit rate', plus(0.2, 0.6), 'a third of the nodes lose their supernode for good'],
    ['nodes=20,200', 'datagrams per search', times(0.7, 1.4), 'it depends on the supernodes, not on the nodes'],
    ['config.copiesPerFile=10,1', 'datagrams per search', plus(0.5), 'fewer copies, so fewer local hits'],
    ['config.filesPerNode=2,100', 'finds latency', times(0.8, 1.25), 'the copies of a file decide, and they stay'],
    ['config.strikes=2,1', 'false removals', plus(3), 'a live node misses k checks with probability p^k', given({ ...LOSSY.set, 'config.healthTimeout': '1s' })],
    ['config.retries=0,2', 'hit rate', plus(0.03), 'a query fails with probability p^(retries + 1)', LOSSY],
    ['workload.find.rate=1/s,4/s', 'datagrams per search', times(0.7, 1.4), 'searches are independent'],
  ],
  superpeer: [
    ['config.superpeers=4,8,12', 'messages per search', plus(12, 18), '2 (S − 1) for each local miss: half of the searches at S = 3 live ones, and four fifths at 11'],
    ['config.redundancy=1,2', 'messages per search', times(0.6, 0.95), 'half as many indexes'],
    ['workload.search.rate=1/s,9/s', 'load max', times(7, 11), 'linear'],
    ['variant=described,hardened', 'hit rate', plus(0.15, 0.6), 'a quarter of the peers shut down'],
    ['nodes=20,100', 'messages per search', times(0.9, 1.1), 'it depends on the superpeers, not on the peers'],
    ['config.keepAliveEvery=2s,20s', 'messages sent', times(0.5, 0.85), 'a tenth of the heartbeats'],
    ['config.topology=mesh,ring', 'hit rate', plus(-1, -0.15), 'one hop reaches 3 of 8 superpeers', given({ 'config.superpeers': 8 })],
    ['config.ttl=1,3', 'messages per search', times(1.15, 3), 'duplicates in a mesh'],
    ['config.copiesPerFile=10,1', 'messages per search', plus(0.5, 5), 'fewer copies, so fewer local hits'],
    ['config.numFiles=2,100', 'messages per search', times(0.85, 1.15), 'the copies of a file decide, and they stay'],
    ['config.keepAliveEvery=2s,20s', 're-homing time mean', times(2, 12), 'half a period, or less after a search'],
    ['network.latency=10ms,50ms', 'searches latency', times(3.5, 5.5), 'linear, plus retransmissions'],
  ],
};
