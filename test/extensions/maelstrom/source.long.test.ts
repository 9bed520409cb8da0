/** What a program gets and may write, where only Maelstrom's source says so. */
import { expect, test } from 'vitest';
import { nodesOf } from '../../../extensions/maelstrom/metrics.ts';
import { createRun, type Options, ok, runTest, scriptedProgram } from './harness.ts';

type Write = Parameters<typeof scriptedProgram>[0];
type Message = Parameters<Write>[0];

const CALM = { nodes: 1, nemesisIntervalUs: null };
const ERROR = { type: 'error', code: 11 };

/** Runs a test to its end. `init` gets its response without `write`. */
function observe(options: Options, write: Write, edits = {}) {
  const received: Message[] = [];
  const program = scriptedProgram((m) => (received.push(m) && m.body.type === 'init' ? [ok(m)] : write(m)));
  const run = createRun(program, { ...CALM, ...options }, 1, edits);
  run.run();
  const problems = nodesOf(run.world).flatMap(({ state }) => state.problem ?? []);
  const bodies = (type: string) => received.map(({ body }) => body).filter((body) => body.type === type);
  return { received, bodies, problems, metrics: run.plan.system.summary?.(run.summary()) };
}

test('each delivered message has an id of its own, also one that is passed on with its old id', () => {
  const { received } = observe({ workload: 'echo', nodes: 2 }, (m) =>
    m.dest === 'n0' ? [{ ...m, dest: 'n1' }] : [ok(m, { echo: m.body.echo })],
  );
  expect(received.every(({ id }) => Number.isInteger(id))).toBe(true);
  expect(new Set(received.map(({ id }) => id)).size).toBe(received.length);
});

test('the values of a set begin with 0', () => {
  const { bodies } = observe({ workload: 'g-set' }, (m) => [ok(m, m.body.type === 'read' ? { value: [] } : {})]);
  expect(
    bodies('add')
      .map(({ element }) => element)
      .slice(0, 3),
  ).toEqual([0, 1, 2]);
});

test.each([
  ['g-counter', { add: 1 / 3, read: 2 / 3 }],
  ['pn-counter', { add: 1 / 2, read: 1 / 2 }],
  ['lin-kv', { read: 1 / 2, write: 1 / 6, cas: 1 / 3 }],
  ['kafka', { send: 63 / 128, poll: 63 / 128, list_committed_offsets: 1 / 64, commit_offsets: 0 }],
])('the mix of %s is %j', (workload, shares) => {
  const options = { workload, rate: 2000, timeLimit: 1, concurrency: '50' };
  const { received, bodies } = observe(options, (m) => [ok(m, ERROR)]);
  for (const [type, share] of Object.entries(shares))
    expect(Math.abs(bodies(type).length / received.length - share)).toBeLessThan(0.025);
});

test.each<[string, string, Write]>([
  [
    'read with the extra field "node"',
    'g-counter',
    (m) => [ok(m, m.body.type === 'read' ? { value: 0, node: 1 } : {})],
  ],
  ['a "msg_id" that is not an integer', 'unique-ids', (m) => [ok(m, { id: m.id, msg_id: null })]],
  ['the extra field "time" beside its "body"', 'unique-ids', (m) => [{ ...ok(m, { id: m.id }), time: 1 }]],
  ['an empty line', 'unique-ids', (m) => ['', ok(m, { id: m.id })]],
  ['poll with a null in "msgs"', 'kafka', (m) => [ok(m, m.body.type === 'poll' ? { msgs: null } : ERROR)]],
])('as in Maelstrom, %s is invalid', (mistake, workload, write) => {
  const problem = { rule: 'valid messages', message: expect.stringContaining(mistake) };
  expect(observe({ workload }, write).problems).toMatchObject([problem]);
});

test('Maelstrom allows ids, a null list, and any field in an error', () => {
  const respond = (m: Message) =>
    ok(m, m.body.type === 'read' ? { value: null, msg_id: 1 } : { ...ERROR, leader: 'n1' });
  expect(observe({ workload: 'g-set' }, (m) => [{ ...respond(m), id: 5 }]).problems).toEqual([]);
});

const POLL = { workload: [], script: [{ at: '1s', poll: { offsets: { a: 0, b: 0 } } }] };
const POLLED = {
  msgs: {
    a: [
      [0, 1],
      [4, 2],
    ],
    b: [],
  },
};

test('a poll commits the highest offsets that it returns, and both count as one operation', () => {
  const askService = { src: 'n0', dest: 'lin-tso', body: { type: 'ts' } };
  const write: Write = (m) => (m.src === 'lin-tso' ? [] : [askService, ok(m, m.body.type === 'poll' ? POLLED : {})]);
  const { bodies, metrics } = observe({ workload: 'kafka' }, write, POLL);
  expect(bodies('commit_offsets').map(({ offsets }) => offsets)).toEqual([{ a: 4 }]);
  expect(metrics).toMatchObject({ 'messages per operation': 4, availability: 1 });
});

test('a poll fails if its commit does', () => {
  const { metrics } = observe({ workload: 'kafka' }, (m) => (m.body.type === 'poll' ? [ok(m, POLLED)] : []), POLL);
  expect(metrics?.availability).toBe(0);
});

test("messages in a client's name, and those after the last request, are not counted", () => {
  // n1 responds to the clients of n0. At 0.9 s it also begins a rally, with 200 ms for each message.
  const write: Write = (m) => {
    if (m.body.type === 'ball') return [{ src: m.dest, dest: m.src, body: m.body }];
    if (m.dest === 'n0') return [{ ...m, dest: 'n1' }];
    const rally = m.body.echo === 'last' ? [{ src: 'n1', dest: 'n0', body: { type: 'ball' } }] : [];
    return [ok(m, { echo: m.body.echo }), ...rally];
  };
  const script = [
    { at: '100ms', echo: { node: 'n0', echo: 'first' } },
    { at: '900ms', echo: { node: 'n1', echo: 'last' } },
  ];
  const edits = { workload: [], script, network: { latency: '200ms' } };
  const { metrics } = observe({ workload: 'echo', nodes: 2, timeLimit: 1 }, write, edits);
  expect(metrics?.['messages per operation']).toBe(1 / 2);
});

test('a value that was read must not be lost, even if its add had no result', () => {
  const responses = [{}, { type: 'error', code: 13 }, { value: [7] }, { value: [] }];
  const program = scriptedProgram((m) => [ok(m, responses.shift())]);
  const script = [
    { at: '1s', add: { element: 7 } },
    { at: '2s', read: {} },
  ];
  const found = runTest(program, { ...CALM, workload: 'g-set' }, 1, { workload: [], script });
  expect(found['no lost value']).toContain('lacks the value 7, which n0 returned');
});

test('every echo must succeed', () => {
  const program = scriptedProgram((m) => [ok(m, m.body.msg_id === 3 ? ERROR : { echo: m.body.echo })]);
  expect(Object.keys(runTest(program, { ...CALM, workload: 'echo' }))).toEqual(['always available']);
});

test.each([
  ['1700000000000001', null],
  ['1700000000000000001', expect.objectContaining({ isLimit: true })],
])('the integer %s in a response is valid up to 2^53, and a limit beyond', (integer, problem) => {
  const respond = (m: Message) => ok(m, m.body.type === 'read' ? { value: 'N' } : {});
  const program = scriptedProgram((m) => [JSON.stringify(respond(m)).replace('"N"', integer)]);
  const run = createRun(program, { ...CALM, workload: 'g-counter' });
  run.run();
  expect(nodesOf(run.world)[0].state.problem).toEqual(problem);
});
