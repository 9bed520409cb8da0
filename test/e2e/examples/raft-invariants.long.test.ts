/** Each invariant near the cause fails for a server that breaks its rule, and holds otherwise. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { applyBug, RAFT_BUGS } from '../../../bench/raft-bugs/bugs.ts';
import { INVARIANTS } from '../../../docs/examples/famous/raft/invariants.ts';
import { raft } from '../../../docs/examples/famous/raft/raft.ts';
import { server } from '../../../docs/examples/famous/raft/server.ts';
import { simulate } from '../../../lib/test.ts';

const read = (file: string) => readFileSync(`docs/examples/famous/raft/${file}`, 'utf8');
const scenario = { ...parse(read('storm.yaml')), hunt: undefined };

/** Raft with a server whose state is changed after each step. */
const withBug = (change) => ({
  ...raft,
  roles: { server: { description: '', machine: { ...server, handle: (...args) => change(server.handle(...args)) } } },
});
const inRole = (role: string, change) =>
  withBug((state) => (state.role === role ? { ...state, ...change(state) } : state));

const CASES = {
  'promises are saved': [raft, { variant: 'forgets-vote' }],
  'promises are kept': [inRole('follower', () => ({ votedFor: null })), {}],
  'elections are valid': [inRole('candidate', () => ({ backers: [0, 1] })), {}],
  'logs follow the leader': [inRole('asking', ({ log }) => ({ log: log.slice(0, -1) })), {}],
  'commits are valid': [inRole('leader', ({ log }) => ({ matched: { 0: log.length, 1: log.length } })), {}],
  'one change at a time': [raft, { variant: 'early-change', workload: { remove: { rate: '200/s', by: 'leader' } } }],
  'results are committed': [raft, { variant: 'local-reads' }],
};

test.each(Object.keys(INVARIANTS))('%s', (name) => {
  const [system, keys] = CASES[name];
  const failuresOf = (each, more) =>
    simulate(each, { ...scenario, ...keys, ...more, duration: '4s', expect: [{ [name]: 'always' }] }).finish().failures;
  expect(failuresOf(system, {})).toHaveLength(1);
  expect(failuresOf(raft, { variant: 'fixed' })).toEqual([]);
});

test.each(RAFT_BUGS)('the edits of the benchmark fit the server: $name', (bug) => {
  expect(applyBug(read('server.ts'), bug)).not.toBe(read('server.ts'));
});
