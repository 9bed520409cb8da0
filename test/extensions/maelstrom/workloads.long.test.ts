/** Each workload accepts a correct program, and each of its rules catches a wrong one. */
import { afterAll, expect, test } from 'vitest';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import { missingProgram } from '../../../extensions/hosted/program.ts';
import { maelstromSystems } from '../../../extensions/maelstrom/systems.ts';
import { SECOND } from '../../../sim/index.ts';
import type { RawMap } from '../../../sim/scenario/syntax/raw.ts';
import { findFailures } from '../../../sim/tools/runs/failure.ts';
import { createRun, loadProgram, type Options, ok, runTest, scriptedProgram } from './harness.ts';
import { CORRECT_PROGRAMS } from './programs.ts';

afterAll(stopProcesses);

test.each(CORRECT_PROGRAMS)('%s passes %o', (name, options) => {
  expect(runTest(loadProgram(name), options)).toEqual({});
});

const RACES = { rate: 300, timeLimit: 1, concurrency: '4n', keyCount: 2, nodes: 2, nemesisIntervalUs: null };
const KAFKA = { workload: 'kafka', timeLimit: 2 };
const SEND_AND_LIST = {
  workload: [],
  script: [
    { at: '1s', send: { key: 'k', msg: 1 } },
    { at: '2s', list_committed_offsets: { keys: ['k'] } },
  ],
};
const TXN = { workload: 'txn-rw-register' };
const LISTS = { workload: 'txn-list-append', consistencyModels: ['strict-serializable' as const] };
/** Each writes one key, and then reads and overwrites the other one. Random transactions rarely do. */
const CROSSED_WRITES = {
  workload: [],
  script: [0, 1].map((key) => ({
    at: '1s',
    txn: {
      node: 'n0',
      txn: [
        ['w', key, 1],
        ['r', 1 - key, null],
        ['w', 1 - key, 2],
      ],
    },
  })),
};

const WRONG_PROGRAMS: readonly (readonly [rule: string, program: string, bug: string, Options, edits?: RawMap])[] = [
  ['same echo', 'echo', 'shouts', { workload: 'echo' }],
  ['serves requests', 'unique-ids', 'refuses', { workload: 'unique-ids' }],
  ['always available', 'unique-ids', 'refuses some', { workload: 'unique-ids', availability: 1 }],
  ['unique ids', 'unique-ids', 'counts alone', { workload: 'unique-ids' }],
  ['no lost value', 'set', 'sends once', { workload: 'broadcast' }],
  ['no lost value', 'set', 'sends once', { workload: 'g-set' }],
  ['no invented value', 'set', 'makes strings', { workload: 'broadcast' }],
  ['no invented value', 'set', 'refuses and keeps', { workload: 'g-set' }],
  ['answers final reads', 'set', 'tires', { workload: 'broadcast' }],
  ['correct sum', 'counter', 'reads the past', { workload: 'g-counter', rate: 100, timeLimit: 1, nodes: 5 }],
  ['correct sum', 'counter', 'only grows', { workload: 'pn-counter' }],
  ['linearizable', 'lin-kv', 'reads locally', { workload: 'lin-kv' }],
  ['linearizable', 'lin-kv', 'never swaps', { workload: 'lin-kv' }],
  ['unique offsets', 'kafka', 'overwrites', KAFKA],
  ['no duplicate message', 'kafka', 'appends twice', KAFKA],
  ['increasing offsets', 'kafka', 'counts down', KAFKA],
  ['ordered polls', 'kafka', 'reverses', KAFKA],
  ['ordered polls', 'kafka', 'ignores the offset', KAFKA],
  ['no skipped message', 'kafka', 'skips', KAFKA],
  ['no invented message', 'kafka', 'invents', KAFKA],
  ['no lost message', 'kafka', 'returns nothing', KAFKA],
  ['safe committed offsets', 'kafka', 'commits by itself', KAFKA, SEND_AND_LIST],
  ['same transaction', 'txn', 'drops writes', TXN],
  ['no invented value', 'txn', 'invents', TXN],
  ['reads own writes', 'list-append', 'reads its snapshot', LISTS],
  ['no duplicate element', 'list-append', 'appends twice', LISTS],
  ['compatible order', 'list-append', 'overwrites', LISTS],
  ['serializable', 'list-append', 'overwrites', { ...LISTS, consistencyModels: ['serializable'] }],
  ['strictly serializable', 'list-append', 'caches reads', LISTS],
  ['no G0', 'txn', 'interleaves', TXN, CROSSED_WRITES],
  ['no G1a', 'txn', 'aborts without undo', TXN],
  ['no G1b', 'txn', 'interleaves', { ...TXN, ...RACES }],
  ['no G1c', 'txn', 'interleaves', { ...TXN, ...RACES }],
];

test.each(WRONG_PROGRAMS)('"%s" catches the %s program that %s', (rule, name, bug, options, edits = {}) => {
  const program = loadProgram(name, bug);
  // A race need not happen with every seed.
  expect([1, 2, 3, 4, 5].some((seed) => rule in runTest(program, options, seed, edits))).toBe(true);
});

test('each rule of each workload has a wrong program', () => {
  const rules = maelstromSystems(missingProgram('none', '')).flatMap(({ properties }) =>
    Object.keys(properties).filter((name) => !properties[name].isRequired),
  );
  expect(new Set(WRONG_PROGRAMS.map(([rule]) => rule))).toEqual(new Set(rules));
});

test('two usual mistakes get a hint', () => {
  expect(runTest(loadProgram('counter', 'only grows'), { workload: 'pn-counter' })['correct sum']).toContain('seq-kv');
  const readsZero = scriptedProgram((m) => [ok(m, { txn: [['r', 1, 0]] })]);
  expect(runTest(readsZero, TXN)['no invented value']).toContain('must read as null');
});

test('read uncommitted allows aborted reads', () => {
  const options = { ...TXN, consistencyModels: ['read-uncommitted' as const] };
  expect(runTest(loadProgram('txn', 'aborts without undo'), options)).toEqual({});
});

test('stale reads are serializable', () => {
  expect(
    runTest(loadProgram('list-append', 'caches reads'), { ...LISTS, consistencyModels: ['serializable'] }),
  ).toEqual({});
});

test('a service responds to the client whose request was passed on to it', () => {
  expect(runTest(loadProgram('lin-kv', 'service'), { workload: 'lin-kv', availability: 1 })).toEqual({});
});

test('a run that ends before the final reads is undecided', () => {
  const found = runTest(loadProgram('set'), { workload: 'broadcast' }, 1, { duration: '5s' });
  expect(found).toEqual({ 'answers final reads': 'undecided: the run ended before the final reads of n0' });
});

test('a checker forgets an anomaly when the run goes back, and finds it again', () => {
  const run = createRun(loadProgram('unique-ids', 'counts alone'), { workload: 'unique-ids' });
  const start = run.snapshot();
  run.runUntil(SECOND);
  const [failure] = findFailures(run);
  run.restore(start);
  run.runUntil(failure.us - 1);
  expect(findFailures(run)).toEqual([]);
  run.runUntil(SECOND);
  expect(findFailures(run)).toEqual([failure]);
});
