/** A program with a classic mistake fails, as it does in reality. Its corrected twin passes. */
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { hosted } from '../../../lib/hosted.ts';
import { defineSystem, liveProcesses } from '../../../lib/protocol.ts';
import { runScenario } from '../../../sim/tools/runs/run.ts';
import { simProcess } from '../../support/cli/as-process.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeProgram } from '../../support/cli/write-program.ts';
import { hasPython } from '../support/languages.ts';

const folder = temporaryFolder();

/** In `code`, `$` stands for the part that is `wrong` or `right`. */
const MISTAKES = [
  {
    mistake: 'a parser reads one message from each chunk',
    scenario: 'faults: { at: 1s, pause: { nodes: n-0, for: 3s } }',
    code: `let [count, text] = [0, ''];
      const onData = (data) => {
        const lines = (text + data).split('\\n');
        text = lines.pop();
        for (const line of $) if (line !== 'message ' + count++) complaint = 'a message is lost';
      };
      if (host.name === 'n-0') return void net.createServer((socket) => socket.on('data', onData)).listen(80);
      const socket = net.connect(80, 'n-0', () => setInterval(() => socket.write('message ' + count++ + '\\n'), 200));`,
    wrong: 'lines.slice(0, 1)',
    right: 'lines',
    violates: 'no complaint',
  },
  {
    mistake: 'a node crashes and restarts between two periodic checks',
    scenario: 'check: 5s, supervise: { nodes: all, after: 1s }',
    code: 'setTimeout(() => JSON.parse($), 11_000);',
    wrong: "'{'",
    right: "'{}'",
    violates: 'no uncaught error',
  },
  {
    mistake: 'a listener swallows the error of a view',
    scenario: '',
    code: `process.on('uncaughtException', () => {});
      const deposits = [5, 7];
      let balance = 0;
      setInterval(() => (balance += $), 1000);
      host.view(() => ({ balance }));`,
    wrong: 'deposits.shift()',
    right: 'deposits.shift() ?? 0',
    violates: 'no uncaught error',
  },
  {
    mistake: 'an endless main function assumes that its peer never leaves',
    scenario: 'faults: { at: 3s, leave: n-0 }',
    code: `host.onRequest(() => 'pong');
      for (;;) await host.request('n-0', 'ping')$.then(() => new Promise((end) => setTimeout(end, 1000)));`,
    wrong: '',
    right: '.catch(() => {})',
    violates: 'no uncaught error',
  },
];

function listViolations(body: string, keys: string) {
  const code = `import net from 'node:net';
    export default async (host) => { let complaint = null; host.view(() => ({ complaint })); ${body} };`;
  const check = (world) => liveProcesses(world).find(({ state }) => state.view?.complaint)?.name ?? null;
  const system = defineSystem({
    name: 'probe',
    roles: { n: hosted(pathToFileURL(writeProgram(folder, { 'node.mjs': code }))) },
    properties: { 'no complaint': { description: 'No node has noticed an error.', check } },
  });
  const scenario = parse(`{ system: probe, nodes: 2, duration: 20s, expect: [no complaint: always], ${keys} }`);
  return runScenario(scenario, { systems: new Map([['probe', system]]) }).failures.map(({ property }) => property);
}

test.each(MISTAKES)('$mistake', ({ scenario, code, wrong, right, violates }) => {
  expect(listViolations(code.replace('$', wrong), scenario)).toEqual([violates]);
  expect(listViolations(code.replace('$', right), scenario)).toEqual([]);
});

const SHARDED_STORE = `import json, sys, zlib
store = {}
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    kind, key, dest = body["type"], str(body.get("key")), body.get("client", message["src"])
    reply = {"type": kind + "_ok", "in_reply_to": body.get("msg_id")}
    if kind == "init": me, nodes = body["node_id"], body["node_ids"]
    elif "client" not in body: dest, reply = nodes[$ % len(nodes)], {**body, "client": dest}
    elif kind == "write": store[key] = body["value"]
    elif key not in store: reply.update(type="error", code=20)
    elif kind == "read": reply["value"] = store[key]
    elif store[key] == body["from"]: store[key] = body["to"]
    else: reply.update(type="error", code=22)
    print(json.dumps({"src": me, "dest": dest, "body": reply}), flush=True)
`;

test.skipIf(!hasPython()).each([
  ['hash(key)', 1, ''],
  ['hash(key)', 0, '#!/usr/bin/env -S PYTHONHASHSEED=0 python3'],
  ['hash(key)', 0, '#!/usr/bin/env -S PYTHONHASHSEED=42 python3'],
  ['zlib.crc32(key.encode())', 0, ''],
])('a Python store that shards by %s gets the exit code %i %s', async (hash, code, shebang) => {
  const file = writeProgram(folder, { 'store.py': `${shebang}\n${SHARDED_STORE.replace('$', hash)}` });
  const line = 'maelstrom test -w lin-kv --node-count 3 --time-limit 10 --rate 20 --seeds 3 --shrink-seconds 0 --bin';
  const outcome = await simProcess([...line.split(' '), file], undefined, '', folder);
  expect(outcome).toMatchObject({ code, out: expect.stringContaining('linearizable') });
});
