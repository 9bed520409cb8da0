// What the reasons of the two systems with an index claim: supernodes and superpeers.

import { expect } from 'vitest';
import { parseDuration } from '../../../sim/index.ts';
import type { Claims, Failure, Trace } from './trace.ts';

const listKeys = (trie) =>
  trie === null ? [] : (trie.children?.flatMap(listKeys) ?? trie.entries.map(([key]) => key));

/** Whether this state of a supernode or a superpeer has the holder in its index. */
const indexes = (trace: Trace, { index }, holder: string) =>
  listKeys(index.byHolder).some((address) => trace.nameOf(Number(address)) === holder);

const listLive = (trace: Trace, role: string) =>
  trace.processes.filter((process) => process.role === role && trace.isAlive(process.name));

/** What both systems say about a search that has missed a holder. */
const missClaims: Claims = {
  'NAME has (crashed|left), and NAME is not registered with another (\\w+)'(
    trace,
    failure,
    registry,
    fate,
    holder,
    role,
  ) {
    expect(trace.process(registry)).toMatchObject({ role, status: fate === 'left' ? 'gone' : 'down' });
    expect(listIndexes(trace, failure, holder, role)).toEqual([]);
    const hasRegistered = ({ name, input }) =>
      name === holder && input.kind === 'reply' && trace.nameOf(input.from) === registry;
    const hasTried = ({ name, input }) => name === holder && input.kind === 'failure';
    expect(
      trace.steps.some((step) => hasRegistered(step) || hasTried(step)),
      'it has turned to it',
    ).toBe(true);
  },

  'NAME is not registered with any live (\\w+)'(trace, failure, holder, role) {
    expect(listIndexes(trace, failure, holder, role)).toEqual([]);
  },

  'NAME is registered only with NAME, which is paused'(trace, failure, holder, registry) {
    const { role, status } = trace.process(registry);
    expect([listIndexes(trace, failure, holder, role), status]).toEqual([[registry], 'paused']);
  },

  'NAME is registered only with NAME, which a partition separates from NAME'(trace, failure, holder, registry, asked) {
    const [one, other] = [trace.process(registry), trace.process(asked)];
    expect(listIndexes(trace, failure, holder, one.role)).toEqual([registry]);
    expect(trace.world.reachable(one.address, other.address) && trace.world.reachable(other.address, one.address)).toBe(
      false,
    );
    expect(
      failure.chain.map(({ name }) => name),
      'it has searched',
    ).toContain(asked);
  },
};

/** The live processes of this role that index the holder, which must be the one that the verdict names. */
function listIndexes(trace: Trace, { record }: Failure, holder: string, role: string) {
  expect(record.judgement.why).toContain(`but ${holder} had it`);
  return listLive(trace, role).flatMap(({ name, state }) => (indexes(trace, state, holder) ? name : []));
}

// Supernodes

const findHolder = (trace: Trace, { record }: Failure) =>
  trace.processes.find(({ role, state }) => role === 'node' && record.outcome.location.includes(`/${state.endpoint}/`));

/** The step in which a supernode received the location from another one (message 21), if it did. */
const findResponse = ({ record, chain }: Failure) =>
  chain.find(({ input }) => input.message?.text?.includes(`;21;${record.outcome.location}`));

const supernodeClaims: Claims = {
  ...missClaims,

  'NAME received the response to another search, for (.+)'(_, failure, supernode, file) {
    const { operation, outcome } = failure.record;
    const response = findResponse(failure);
    expect(response?.name, 'the receiver').toBe(supernode);
    expect(outcome.location).toContain(`/${encodeURIComponent(file)}`);
    expect(response.cause.input.message.text, 'the query').not.toContain(operation.id);
  },

  'It matched that response with its oldest pending search: (.+)'(_, failure, file) {
    const { id, name } = failure.record.operation;
    expect([name, findResponse(failure).state.searches[0].parts[0].id]).toEqual([file, id]);
  },

  'NAME stopped AGO, and NAME had not detected the failure'(trace, failure, node, ago, supernode) {
    trace.expectStop(node, ago);
    expect(trace.isAlive(node), 'it is alive').toBe(false);
    expect(indexes(trace, trace.process(supernode).state, node), 'it is in the index').toBe(true);
    if (failure.record === undefined) return expect(failure.violators.toSorted()).toEqual([node, supernode].sort());
    const source = findResponse(failure)?.cause ?? failure.chain.find(({ state }) => state.role === 'supernode');
    expect([findHolder(trace, failure).name, source.name], 'the holder and the source').toEqual([node, supernode]);
  },

  'Supernodes run a health check every (\\S+), and remove a node after (\\d+) missed checks?'(trace, _, period, count) {
    const { healthEvery, strikes } = trace.run.plan.rawScenario.config;
    expect([parseDuration(period), Number(count)]).toEqual([parseDuration(healthEvery), strikes]);
  },
};

export const supernode = {
  claims: supernodeClaims,
  needsReason(trace: Trace, failure: Failure): boolean {
    const { record, violators } = failure;
    if (record === undefined) return violators.some((name) => !trace.isAlive(name));
    if (record.outcome?.kind !== 'found' || record.judgement.verdict === 'correct') return false;
    return record.judgement.verdict === 'wrong' || !trace.isAlive(findHolder(trace, failure).name);
  },
};

// Superpeers

/** The superpeers whose loss has made a peer shut down. */
const listLost = (trace: Trace) =>
  trace.notes.flatMap(({ note }) =>
    note.kind === 'shutDown' ? note.superpeers.map((each) => trace.nameOf(each)) : [],
  );

const superpeerClaims: Claims = {
  ...missClaims,

  'NAME stopped AGO, but NAME still had it in its index'(trace, { record }, peer, ago, superpeer) {
    trace.expectStop(peer, ago);
    expect([record.outcome.peer, record.outcome.superpeer].map((each) => trace.nameOf(each))).toEqual([
      peer,
      superpeer,
    ]);
    const states = trace.statesSince(superpeer, trace.lastStop(peer).us);
    expect(
      states.some((state) => indexes(trace, state, peer)),
      'it was in the index',
    ).toBe(true);
  },

  'NAME stopped AGO, during the search'(trace, { record }, peer, ago) {
    trace.expectStop(peer, ago);
    expect(trace.nameOf(record.outcome.peer)).toBe(peer);
    expect(trace.lastStop(peer).us).toBeGreaterThanOrEqual(record.startUs);
  },

  '(\\S+ stopped .+)'(trace, _, list) {
    for (const part of list.split(', and ')) {
      const [superpeer, ago] = part.split(' stopped ');
      trace.expectStop(superpeer, ago);
      expect(listLost(trace)).toContain(superpeer);
    }
  },

  'A peer shuts down when it detects the failure of its superpeer, so its files become unavailable'(trace) {
    expect(listLost(trace)).not.toEqual([]);
  },
};

export const superpeer = {
  claims: superpeerClaims,
  needsReason: (trace: Trace, { record }: Failure) =>
    record?.outcome?.kind === 'found' &&
    record.judgement.verdict !== 'correct' &&
    !trace.world.alive(record.outcome.peer),
};
