// The reactions in a report and in the Events panel, with the states of the processes as the oracle.
import { readFileSync } from 'node:fs';
import { describe, expect } from 'vitest';
import { allProcesses, SECOND, Simulation } from '../../sim/index.ts';
import { formatReaction, listLatestReactions, type ReactionLine } from '../../sim/report/reactions.ts';
import { buildTranscript, SOME_RESULTS } from '../../sim/report/transcript.ts';
import { loadText, runText } from '../support/load-text.ts';
import { CASE_FACTOR, runs } from '../support/long.ts';
import { fc, test } from '../support/property.ts';
import { listClaims, listFacts, listReasons } from './story.ts';

const GOSSIP = 'config: { t1: 2s, t2: 500ms, t3: 500ms, expiry: 12s, suspicion: 6s }';
const SYSTEMS = {
  chord: ['paper', 'described', 'correct'].map((variant) => `variant: ${variant}, nodes: 10, config: { idBits: 8 }`),
  supernode: ['variant: described, nodes: 6', 'variant: hardened, nodes: 6'],
  superpeer: [
    'variant: described, nodes: 6',
    'variant: hardened, nodes: 6',
    'variant: hardened, nodes: 6, config: { redundancy: 2 }',
  ],
  news: ['variant: described', 'variant: hardened'],
  gossip: [`variant: described, nodes: 5, ${GOSSIP}`, `variant: hardened, nodes: 5, ${GOSSIP}`],
};
const ROLES = {
  supernode: ['node', 'supernode'],
  superpeer: ['peer', 'superpeer'],
  news: ['gateway', 'node', 'database'],
};
const FAULTS = [
  'faults: { at: 5s, crash: WHO }',
  'faults: { at: 5s, leave: WHO }',
  'faults: { at: 5s, crash: { nodes: WHO, restart: 20s } }',
  'faults: { at: 5s, pause: { nodes: WHO, for: 20s } }',
  'faults: { at: 5s, isolate: { nodes: WHO, for: 20s } }',
  'faults: { at: 5s, crash: { nodes: WHO, restart: 300ms } }',
  'network: { loss: 20% }',
  'network: { loss: 20% }, faults: { at: 5s, crash: WHO }',
];
const END_US = 45 * SECOND;

const start = (keys: string) => new Simulation(loadText(`{ duration: 45s, ${keys} }`).plan);
const listReported = (run: Simulation) => buildTranscript(run, SOME_RESULTS).reactions ?? [];

/** The last lines about a subject that disagree with the state. A crash or restart has a line of its own. */
function findOutdated(lines: readonly ReactionLine[], run: Simulation): readonly string[] {
  const facts = listFacts(run);
  const last = new Map(lines.flatMap(listClaims).map((claim) => [claim.key, claim]));
  return [...last.values()].flatMap(({ line, fact, holds }) => {
    const { address, startedAtUs } = run.world.named(line.at);
    const isCurrent = run.world.alive(address) && startedAtUs <= line.startUs;
    return isCurrent && facts.has(fact) !== holds ? formatReaction(line) : [];
  });
}

/** Takes a new run to each line. @returns the lines whose reason disagrees with the state there. */
function findFalseReasons(lines: readonly ReactionLine[], run: Simulation): readonly string[] {
  const { world } = run;
  const isHealthy = (address: number, from: number) =>
    world.process(address).status === 'up' && !world.process(address).isLeaving && world.reachable(from, address);
  return lines.flatMap((line) => {
    while (run.events < line.event) run.runUntil(END_US, 1);
    const observer = world.named(line.at).address;
    const isTrue = listReasons(line, run).every(({ process, word }) => {
      const { name, address, status } = process;
      const replicas = allProcesses(world).filter(({ state }) => state.gateway === address);
      return {
        down: status === 'down',
        left: status === 'gone',
        paused: status === 'paused',
        leaving: process.isLeaving,
        unreachable: !world.reachable(observer, address),
        moved: ['supernode', 'partner'].every((topic) => !listFacts(run).has(`${name} ${topic} ${line.at}`)),
        restarted: process.startedAtUs > 0,
        replicas: replicas.some(
          (each) => !isHealthy(each.address, address) || !listFacts(run).has(`${name} replica ${each.name}`),
        ),
        faulty: !isHealthy(address, observer) || process.startedAtUs > 0,
        up: isHealthy(address, observer),
        // Chord's added rules "for isolated peers" and "for merging rings".
        peers: address === observer && world.process(address).state.phase === 'member',
        rings: world.reachable(observer, address),
      }[word];
    });
    return isTrue ? [] : formatReaction(line);
  });
}

/** Runs to the end. @returns the topics in which a process that kept running has lost a member after 5s. */
function findLosses(run: Simulation): ReadonlySet<string> {
  const lost = new Set<string>();
  run.runUntil(5 * SECOND);
  for (let facts = listFacts(run); run.nowUs < END_US;) {
    run.runUntil(run.nowUs + SECOND);
    const now = listFacts(run);
    for (const [at, topic, value] of [...facts].filter((fact) => !now.has(fact)).map((fact) => fact.split(/:\S+ | /))) {
      const { address, state } = run.world.named(at);
      if (run.world.alive(address) && state.phase !== 'leaving' && value !== 'none') lost.add(topic);
    }
    facts = now;
  }
  return lost;
}

describe.each(Object.entries(SYSTEMS))('%s', (system, setups) => {
  const inputs = {
    setup: fc.constantFrom(...setups),
    fault: fc.constantFrom(...FAULTS),
    role: fc.constantFrom(...(ROLES[system] ?? ['peer'])),
    count: fc.integer({ min: 1, max: 3 }),
    seed: fc.integer({ min: 1, max: 1000 }),
  };

  test.prop(inputs, { numRuns: runs(CASE_FACTOR * 15) })(
    'the reactions mention each kind of loss, give true reasons, and end in the final states',
    ({ setup, fault, role, count, seed }) => {
      const keys = `system: ${system}, seed: ${seed}, ${setup}`;
      const names = allProcesses(start(keys).world)
        .flatMap((each) => (each.role === role ? each.name : []))
        .slice(-count);
      const scenario = `${keys}, ${fault.replace('WHO', `[${names}]`)}`;
      const run = start(scenario);
      const lost = findLosses(run);
      const lines = listReported(run);
      expect(findOutdated(lines, run)).toEqual([]);
      expect(findOutdated(listLatestReactions(run), run)).toEqual([]);
      expect(findFalseReasons(listLatestReactions(run), start(scenario))).toEqual([]);
      const mentioned = lines.flatMap(listClaims).map(({ topic }) => topic);
      expect([...lost].filter((topic) => !mentioned.includes(topic))).toEqual([]);
    },
  );

  test('a run without faults and loss has no reaction', () => {
    const run = start(`system: ${system}, ${setups[0]}`);
    run.run();
    expect(listReported(run)).toEqual([]);
  });
});

test('a line that names one of two new partners does not call it "its superpeers"', () => {
  const run = runText(readFileSync('scenarios/hunt/superpeer-partners.yaml', 'utf8'));
  const choices = listReported(run).filter(({ what }) => /its superpeers?$/.test(what));
  expect(choices).not.toEqual([]);
  for (const { what } of choices) expect(what).not.toMatch(/^makes \S+ its superpeers$/);
});
