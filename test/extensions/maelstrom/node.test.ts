/** Routing, clients, metrics, and the sentences for beginners' mistakes. */
import { afterAll, expect, test } from 'vitest';
import { loadScript } from '../../../extensions/hosted/javascript/index.ts';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import { writeProject } from '../support/languages.ts';
import { createRun, ok, runTest, scriptedProgram } from './harness.ts';

afterAll(stopProcesses);

const ECHO = { workload: 'echo', timeLimit: 1 };
type Write = Parameters<typeof scriptedProgram>[0];
const afterInit = (write: Write) => scriptedProgram((m) => (m.body.type === 'init' ? [ok(m)] : write(m)));

test.each<[string, Write]>([
  ['write log lines to stderr', () => ['got a request']],
  ['need double quotes', () => ["{'src': 'n0'}"]],
  ['on one line', () => ['{', '}']],
  ['End each message with a line break', (m) => [JSON.stringify(ok(m)).repeat(2)]],
  ['Encode each message only once', (m) => [JSON.stringify(JSON.stringify(ok(m)))]],
  ['without a name in "src"', (m) => [{ ...ok(m), src: null }]],
  ['without a "body"', (m) => [{ ...ok(m), body: undefined }]],
  ['unknown "dest"', (m) => [{ ...ok(m), dest: 'n3' }]],
  ['unknown "src"', (m) => [{ ...ok(m), src: 'me' }]],
  ['Swap "src" and "dest"', (m) => [{ ...m, body: ok(m).body }]],
  ['without "in_reply_to"', (m) => [ok(m, { in_reply_to: undefined })]],
  ['with a wrong "in_reply_to"', (m) => [ok(m, { in_reply_to: String(m.body.msg_id) })]],
  ['It must be "echo_ok" or "error"', (m) => [ok(m, { type: 'echo' })]],
  ['answered echo without "echo"', (m) => [ok(m)]],
  ['without an integer "code"', (m) => [ok(m, { type: 'error' })]],
])('an invalid message gets the sentence: %s', (sentence, write) => {
  expect(runTest(afterInit(write), ECHO)['valid messages']).toContain(sentence);
});

test('a field of the wrong type is named', () => {
  const program = afterInit((m) => [ok(m, { value: '3' })]);
  expect(runTest(program, { workload: 'g-counter' })['valid messages']).toContain(
    'invalid "value". It must be an integer',
  );
});

test.each([
  [
    'answers init',
    "console.error('waiting'); process.stdin.on('data', () => {});",
    /not answer init within 10s.*\nwaiting/,
  ],
  ['no crash', "console.error('last words'); throw new Error('broken');", /crashed: .*broken.*\nlast words/],
  ['no crash', '', /exited. A node must keep reading stdin/],
])('"%s" fails for the script: %s', (rule, code, message) => {
  const program = loadScript(`${writeProject({ 'main.js': code })}/main.js`);
  expect(runTest(program, ECHO)[rule]).toMatch(message);
});

test('late and repeated responses do no harm', () => {
  const program = afterInit((m) => {
    const response = ok(m, { echo: m.body.echo });
    return [...(m.body.msg_id > 1 ? [ok(m, { in_reply_to: 1 })] : []), response, response];
  });
  expect(runTest(program, { ...ECHO, availability: 1 })).toEqual({});
});

test.each([
  ['1n', 3],
  ['2n', 6],
  ['2', 2],
  ['7', 7],
])('a concurrency of %s on 3 nodes has %i clients, each with one request at a time', (concurrency, clients) => {
  const senders: string[] = [];
  const silent = afterInit(({ src }) => (senders.push(src) ? [] : []));
  createRun(silent, { ...ECHO, rate: 100, concurrency }).run();
  expect([senders.length, new Set(senders).size]).toEqual([clients, clients]);
});

test('ids of 64 bits that differ in their last digit are distinct', () => {
  let id = 2n ** 62n;
  const program = afterInit((m) => [JSON.stringify(ok(m, { id: 0 })).replace('"id":0', `"id":${id++}`)]);
  expect(runTest(program, { workload: 'unique-ids' })).toEqual({});
});

test('no fault touches services, or the response of another node', () => {
  // n0 asks lin-tso, and then responds to the client that waits at n1.
  const program = afterInit((m) => {
    const { src, dest, body } = m;
    if (body.type === 'ts_ok') return [{ src: dest, dest: 'c3', body: { type: 'echo_ok', echo: 'a', in_reply_to: 1 } }];
    return dest === 'n0' && src[0] === 'c'
      ? [ok(m, { echo: 'a' }), { src: dest, dest: 'lin-tso', body: { type: 'ts' } }]
      : [];
  });
  const script = ['n1', 'n0'].map((node) => ({ at: '1s', echo: { node, echo: 'a' } }));
  const edits = { workload: [], script, faults: [{ at: 0, isolate: 'all' }], network: { loss: '100%' } };
  expect(runTest(program, { ...ECHO, nodes: 2, availability: 1 }, 1, edits)).toEqual({});
});

test('a restarted node gets init again, and its final read on time whatever its clock says', () => {
  const types: string[] = [];
  const program = scriptedProgram((m) => (types.push(m.body.type) ? [ok(m, { value: 0 })] : []));
  const faults = [
    { at: '1s', skew: { nodes: 'n0', by: '1m' } },
    { at: '1s', crash: { nodes: 'n0', restart: 'after 1s' } },
  ];
  const run = createRun(program, { workload: 'g-counter', nodes: 1, timeLimit: 3 }, 1, { workload: [], faults });
  run.runUntil(12_999_999);
  expect(types).toEqual(['init', 'init']);
  run.runUntil(13_000_000);
  expect(types).toEqual(['init', 'init', 'read']);
});

test.each([
  ['wait for the slowest init', {}, true],
  ['do not wait for a node that has crashed', { faults: [{ at: '1ms', crash: 'n0' }] }, false],
])('requests %s', (_, edits, waits) => {
  // n0 answers init after a round trip to a service, which takes 400 ms.
  const program = scriptedProgram((m) => {
    if (m.body.type === 'init' && m.dest === 'n0') return [{ src: 'n0', dest: 'lin-tso', body: { type: 'ts' } }];
    if (m.body.type === 'ts_ok') return [{ src: 'n0', dest: 'c0', body: { type: 'init_ok', in_reply_to: 1 } }];
    return [ok(m, { echo: m.body.echo })];
  });
  const run = createRun(program, ECHO, 1, { network: { latency: '200ms' }, ...edits });
  run.run();
  expect(run.history[0].startUs >= 400_000).toBe(waits);
});

test('the message ids of a client and its final polls go on across a restart of its node', () => {
  const seen = { ids: [], keys: [] };
  const program = afterInit((m) => {
    if (m.body.type === 'send') seen.ids.push(m.body.msg_id);
    else seen.keys.push(...Object.keys(m.body.offsets));
    return [ok(m, m.body.type === 'send' ? { offset: 0 } : { msgs: {} })];
  });
  const script = ['1', '2'].map((key) => ({ at: `${key}s`, send: { node: 'n0', key, msg: 0 } }));
  const faults = [{ at: '1.2s', crash: { nodes: 'n0', restart: 'after 100ms' } }];
  createRun(program, { workload: 'kafka', nodes: 1, concurrency: '1' }, 1, { workload: [], script, faults }).run();
  expect(seen).toEqual({ ids: [1, 2], keys: ['1', '2'] });
});

test('messages per operation count the messages among nodes and services', () => {
  const program = afterInit((m) => {
    if (m.body.type !== 'echo') return [];
    const others = ['n0', 'lin-tso'].map((dest) => ({ src: m.dest, dest, body: { type: 'ts' } }));
    return [ok(m, { echo: m.body.echo }), ...others];
  });
  const run = createRun(program, ECHO);
  run.run();
  expect(run.plan.system.summary?.(run.summary())).toMatchObject({ 'messages per operation': 3, availability: 1 });
});

test('the stable latency of a value lasts to the last read without it', () => {
  // The first two reads are stale.
  let reads = 0;
  const program = afterInit((m) => [ok(m, m.body.type === 'read' ? { value: ++reads > 2 ? [7] : [] } : {})]);
  const read = (at: string) => ({ at, read: { node: 'n0' } });
  const script = [{ at: '1s', add: { node: 'n0', element: 7 } }, read('1.1s'), read('1.4s'), read('2s')];
  const run = createRun(program, { workload: 'g-set', nodes: 1 }, 1, { workload: [], script });
  run.run();
  expect(run.plan.system.summary?.(run.summary())['maximum stable latency']).toBe(400_000);
});
