/** Bursts make handlers overlap, in the same way in each run. */
import { afterAll, describe, expect, test } from 'vitest';
import { loadGoProgram } from '../../../extensions/hosted/go/index.ts';
import { loadScript } from '../../../extensions/hosted/javascript/index.ts';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import { loadPythonProgram } from '../../../extensions/hosted/python/index.ts';
import { hasGo, hasPython, writeProject } from '../support/languages.ts';
import { createRun, runTest } from './harness.ts';

afterAll(stopProcesses);

const BUSY = { workload: 'unique-ids', nodes: 1, concurrency: '10', rate: 500, timeLimit: 1, availability: 1 };

// Each program reads a counter, logs it, and then raises it. With an argument, that is one critical section.
const PYTHON = `
import contextlib, json, sys, threading
lock, count = threading.Lock(), 0
whole = threading.Lock() if sys.argv[1:] else contextlib.nullcontext()
def handle(m):
    global count
    with whole:
        with lock:
            id = count
        print(id, file=sys.stderr, flush=True)
        with lock:
            count = id + 1
    body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"], "id": id}
    with lock:
        print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
for line in sys.stdin:
    threading.Thread(target=handle, args=(json.loads(line),)).start()`;

const JAVASCRIPT = `
let count = 0;
require('node:readline').createInterface({ input: process.stdin }).on('line', async (line) => {
  const { src, dest, body } = JSON.parse(line);
  const id = count;
  if (process.argv.length === 2) await console.error(id);
  count = id + 1;
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, id } }));
});`;

const GO = `package main
import ("bufio"; "encoding/json"; "fmt"; "os"; "sync")
var lock, whole sync.Mutex
var count int
func next() int {
	if len(os.Args) > 1 { whole.Lock(); defer whole.Unlock() }
	lock.Lock(); id := count; lock.Unlock()
	fmt.Fprintln(os.Stderr, id)
	lock.Lock(); count = id + 1; lock.Unlock()
	return id
}
func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var m struct { Src, Dest string; Body map[string]any }
		json.Unmarshal(lines.Bytes(), &m)
		go func() {
			body := map[string]any{"type": m.Body["type"].(string) + "_ok", "in_reply_to": m.Body["msg_id"], "id": next()}
			json.NewEncoder(os.Stdout).Encode(map[string]any{"src": m.Dest, "dest": m.Src, "body": body})
		}()
	}
}`;

describe.each([
  ['main.js', JAVASCRIPT, loadScript, true],
  ['main.py', PYTHON, loadPythonProgram, hasPython()],
  ['main.go', GO, loadGoProgram, hasGo()],
])('a counter in %s', { timeout: 300_000 }, (file, code, load, isInstalled) => {
  const write = () => `${writeProject({ [file]: code })}/${file}`;

  test.skipIf(!isInstalled)('with two critical sections returns an id twice, in the same run each time', () => {
    const program = load(write(), []);
    expect(Object.keys(runTest(program, BUSY))).toEqual(['unique ids']);
    // With another identity, no step is remembered.
    const runs = [program, { ...program, identity: `${file} again` }].map((each) => createRun(each, BUSY));
    for (const run of runs) run.run();
    expect(runs[1].fingerprint).toBe(runs[0].fingerprint);
  });

  test.skipIf(!isInstalled)('with one critical section is valid', () => {
    expect(runTest(load(write(), ['whole']), BUSY)).toEqual({});
  });
});
