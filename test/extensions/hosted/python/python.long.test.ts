// `PEERSCOPE_PYTHON=python3.13 npm run test:all -- test/extensions/hosted/python` tests another version.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { isPythonProgram, loadPythonProgram } from '../../../../extensions/hosted/python/index.ts';
import { findInterpreter } from '../../../../extensions/hosted/python/interpreter.ts';
import { drive, hasPython, setEnv, writeProject } from '../../support/languages.ts';

/** Line 1 of each program. */
const PRELUDE =
  'import asyncio, os, queue, random, select, signal, sys, threading, time; say = lambda *a: print(*a, flush=True)\n';

function load(code: string, others = {}, limitMs?: number) {
  const folder = writeProject({ 'node.py': PRELUDE + code.replace(/^\n/, ''), ...others });
  return loadPythonProgram(join(folder, 'node.py'), ['an argument'], limitMs);
}

describe.skipIf(!hasPython())('a Python program', () => {
  // A shim of pyenv would be started again for each folder.
  beforeEach(() => setEnv('PEERSCOPE_PYTHON', findInterpreter([], '.').path));

  test.each([
    ['a loop over stdin', 'for line in sys.stdin: say(line.strip())'],
    ['input(), which flushes', 'while True: print(input())'],
    ['binary streams', 'for line in sys.stdin.buffer: sys.stdout.buffer.write(line); sys.stdout.flush()'],
    ['descriptors', 'while True: os.write(1, os.read(0, 2))'],
    ['streams that it opens again', 'out = os.fdopen(1, "w", 1)\nfor line in open("/dev/stdin"): out.write(line)'],
    ['line buffering', 'sys.stdout.reconfigure(line_buffering=True)\nfor line in sys.stdin: print(line, end="")'],
    [
      'a stdout that it wraps again',
      'import io; sys.stdout = io.TextIOWrapper(sys.stdout.detach(), line_buffering=True)\nwhile True: print(input())',
    ],
    [
      'a stdin that does not block',
      'os.set_blocking(0, False)\nwhile True:\n if line := sys.stdin.readline(): say(line.strip())',
    ],
    [
      'dataclasses and enums in sets, and deep copies',
      `
import copy, dataclasses, enum
Kind = enum.Enum("Kind", "ECHO")
@dataclasses.dataclass(frozen=True)
class Message:
    kind: Kind
    text: str
while message := Message(Kind.ECHO, input()): say(*[each.text for each in {message, copy.deepcopy(message)}])`,
    ],
    [
      'a queue that it polls',
      `
lines = queue.Queue(); threading.Thread(target=lambda: [lines.put(line) for line in sys.stdin]).start()
while True:
    try: say(lines.get(timeout=0.001).strip())
    except queue.Empty: pass`,
    ],
    [
      'a reader of asyncio, beside a task that spins',
      `
async def main():
    asyncio.get_running_loop().add_reader(sys.stdin, lambda: say(input()))
    while True: await asyncio.sleep(0)
asyncio.run(main())`,
    ],
    ['fileinput', 'import fileinput\nfor line in fileinput.input([]): say(line.strip())'],
    ['select', 'while select.select([sys.stdin], [], []): say(sys.stdin.readline().strip())'],
    ['select in a busy loop', 'while True:\n if select.select([0], [], [], 0)[0]: say(input())'],
    ['poll', 'poll = select.poll(); poll.register(0, select.POLLIN)\nwhile poll.poll(): say(input())'],
    [
      'selectors',
      'import selectors; s = selectors.DefaultSelector(); s.register(0, 1)\nwhile s.select(): say(input())',
    ],
    ['a thread for each line', 'for line in sys.stdin: threading.Thread(target=say, args=[line.strip()]).start()'],
    [
      'a pool',
      'from concurrent.futures import *\nwith ThreadPoolExecutor() as pool:\n while True: pool.submit(say, input())',
    ],
    [
      'a thread that outlives the main program',
      'def serve():\n while True: say(input())\nthreading.Thread(target=serve).start()',
    ],
    [
      'a daemon, while the main thread spins',
      'def serve():\n while True: say(input())\nthreading.Thread(target=serve, daemon=True).start()\nwhile True: pass',
    ],
    [
      'an executor of asyncio',
      'async def main():\n while True: say(await asyncio.to_thread(input))\nasyncio.run(main())',
    ],
    [
      'the pipes of asyncio',
      `
async def main():
    loop, reader = asyncio.get_running_loop(), asyncio.StreamReader()
    loop.add_signal_handler(signal.SIGTERM, loop.stop)
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    transport, _ = await loop.connect_write_pipe(asyncio.Protocol, sys.stdout)
    async for line in reader: transport.write(line)
asyncio.run(main())`,
    ],
  ])('echoes with %s', (_, code) => {
    const { lines, exit } = drive(load(code), ['one', 'größe ✓'], { seconds: 0.3 });
    expect({ lines, exit }).toEqual({ lines: ['100 one', '200 größe ✓'], exit: null });
  });

  test.each([
    ['sleep', 'time.sleep(2)'],
    ['a timer', 'done = threading.Event(); threading.Timer(2, done.set).start(); done.wait()'],
    ['the timeout of a lock', 'lock = threading.Lock(); lock.acquire(); lock.acquire(timeout=2)'],
    ['the timeout of a queue', 'try: queue.SimpleQueue().get(timeout=2)\nexcept queue.Empty: pass'],
    ['a join', 'thread = threading.Thread(target=time.sleep, args=[2]); thread.start(); thread.join()'],
    ['asyncio', 'asyncio.run(asyncio.sleep(2))'],
    ['sched', 'import sched; s = sched.scheduler(); s.enter(2, 0, int); s.run()'],
    [
      'an alarm',
      'signal.signal(signal.SIGALRM, lambda *_: 1 / 0); signal.alarm(2)\ntry: input()\nexcept Exception: pass',
    ],
    ['a busy loop on the clock', 'end = time.time() + 2\nwhile time.time() < end: pass'],
    ['a busy loop on a variable', 'done = []; threading.Timer(2, done.append, [1]).start()\nwhile not done: pass'],
  ])('waits two seconds of virtual time with %s', (_, code) => {
    const { lines, exit } = drive(load(`${code}\nsay("done")`));
    expect(lines).toEqual([expect.stringMatching(/^20[0-3]\d done$/)]);
    expect(exit?.kind).toBe('exit');
  });

  test('sees a jump of the wall clock, but not on the monotonic clock', () => {
    const code = `
from datetime import datetime
start = time.time(), datetime.now(), time.monotonic()
input()
say(round(time.time() - start[0]), round((datetime.now() - start[1]).total_seconds()), round(time.monotonic() - start[2]))`;
    const node = load(code).start({ name: 'n1', seed: 1 });
    node.step(0, null, 0);
    expect(node.step(2e6, '', -10e6).lines).toEqual(['-8 -8 2']);
    node.stop();
  });

  test.each([
    ['random', 'say(random.random(), random.Random().random(), random.SystemRandom().random())'],
    ['identifiers', 'import secrets, uuid; say(uuid.uuid1(), uuid.uuid4(), secrets.token_hex(), os.urandom(8))'],
    ['the process id', 'say(os.getpid(), threading.get_ident())'],
    ['the time', 'import datetime; say(time.time_ns(), datetime.datetime.now(), time.strftime("%c"))'],
    ['the order of threads', 'for i in range(20): threading.Timer(1, say, [i]).start()'],
    [
      'sets of strings, objects and tasks',
      `
class Item:
    def __init__(self, name): self.name = name
async def main():
    done, _ = await asyncio.wait([asyncio.create_task(asyncio.sleep(0, i)) for i in range(20)])
    say([task.result() for task in done], [item.name for item in {Item(name) for name in set("abcdefghijk")}])
    say(random.random())
import posix; padding = [Item(0) for _ in range(posix.getpid() % 97)]
asyncio.run(main())`,
    ],
  ])('repeats %s for the same seed only', (_, code) => {
    const program = load(code);
    const [first, again, other] = [1, 1, 2].map((seed) => drive(program, [], { seed }));
    expect(first.exit?.kind).toBe('exit');
    expect(again.lines).toEqual(first.lines);
    expect(other.lines).not.toEqual(first.lines);
  });

  test('loses updates without a lock, and none with it', () => {
    const count = (guard: string) => `
import contextlib
total, guard = 0, ${guard}
def add():
    global total
    with guard:
        seen = total; sys.stdout.flush(); total = seen + 1
timers = [threading.Timer(1, add) for _ in range(50)]
for timer in timers: timer.start()
for timer in timers: timer.join()
say(total == 50)`;
    expect(drive(load(count('contextlib.nullcontext()'))).lines).toEqual(['1000 False']);
    expect(drive(load(count('threading.RLock()'))).lines).toEqual(['1000 True']);
  });

  test('must flush, as on a real pipe, and is told so', () => {
    setEnv('PYTHONUNBUFFERED', '');
    const code = 'import sys\nfor line in sys.stdin: print("pong")';
    expect(drive(load(code), ['ping'])).toMatchObject({ lines: [], log: [expect.stringContaining('flush=True')] });
    const script = join(writeProject({ node: `#!/usr/bin/env -S python3 -u\n${code}` }), 'node');
    expect(drive(loadPythonProgram(script), ['ping']).lines).toEqual(['100 pong']);
  });

  test('has its arguments, and logs to stderr even where it names a file', () => {
    const file = join(writeProject({}), 'logs/node.log');
    const code = `
import logging.handlers; os.makedirs(os.path.dirname("${file}"))
logging.basicConfig(handlers=[logging.StreamHandler(), logging.handlers.RotatingFileHandler("${file}", "a", 1000, 1)])
logging.error(sys.argv[1])`;
    expect(drive(load(code)).log.slice(1)).toEqual(['ERROR:root:an argument', 'ERROR:root:an argument']);
    expect(existsSync(join(file, '..'))).toBe(false);
  });

  test('goes on after an error in a thread, whose traceback is on stderr', () => {
    const { lines, log } = drive(load('threading.Thread(target=lambda: 1 / 0).start()\nsay(input())'), ['alive']);
    expect(lines).toEqual(['100 alive']);
    expect(log.join('\n')).toMatch(/File "node.py", line 2.*ZeroDivisionError/s);
    expect(log.join('\n')).toContain('File "<path>/threading.py"');
    expect(log.join('\n')).not.toContain('File "/');
  });

  test.each([
    [
      'an exception',
      'input()\n{}["type"]',
      'crash',
      /^KeyError: 'type' \(node.py:3\)\nTraceback.*\n {2}File "node.py"/,
    ],
    ['a syntax error', 'def f(:', 'crash', /^SyntaxError: .*node.py, line 2\), with Python 3.\d+\n {2}File "node.py"/],
    ['a missing module', 'import no_such_module', 'crash', /^ModuleNotFoundError: .*no_such_module/],
    ['a status', 'sys.exit(3)', 'crash', /^exited with status 3$/],
    ['os._exit', 'os._exit(0)', 'exit', /^exited with status 0$/],
    ['a fatal signal', 'os.abort()', 'crash', /^the interpreter ended with SIGABRT \(node.py:2\)/],
    ['an endless loop', 'input()\nwhile True: pass', 'hang', /^an endless loop.*\(node.py:3\)/, true],
    [
      'an endless loop in C',
      'input()\nthreading.Thread(target=lambda: sum(range(10**15))).start()',
      'hang',
      /node.py:3/,
      true,
    ],
    ['a deadlock', 'input()\nthreading.Event().wait()', 'hang', /^a deadlock.*\(node.py:3\)/],
    [
      'a socket',
      'import socket; socket.socket().bind(("127.0.0.1", 0))',
      'crash',
      /^socket.bind is not.*node.py:2/,
      true,
    ],
    [
      'a child process',
      'import subprocess; subprocess.run("true")',
      'crash',
      /^subprocess.Popen is not available/,
      true,
    ],
    [
      'multiprocessing',
      'import multiprocessing; multiprocessing.Lock()',
      'crash',
      /^multiprocessing is not available/,
      true,
    ],
    [
      'a file as storage',
      'open("state", "w").write("1"); open("state")',
      'crash',
      /^reading back the file state/,
      true,
    ],
    [
      'a caught refusal',
      'try: os.system("true")\nexcept BaseException: pass',
      'crash',
      /^os.system is not available/,
      true,
    ],
  ])('ends by %s, with a message', (_, code, kind, message, isLimit = undefined) => {
    const limitMs = kind === 'hang' ? 300 : undefined;
    expect(drive(load(code, {}, limitMs), ['go']).exit).toEqual({
      kind,
      isLimit,
      message: expect.stringMatching(message),
    });
  });

  test.each([
    [
      'spins beside other threads',
      'threading.Timer(99, int).start()\nwhile True: pass',
      /no longer reads stdin \(node.py:3/,
    ],
    ['writes without end', 'while True: say("x" * 100_000)', /it writes and never waits \(node.py:1/],
  ])('is in an endless loop if it %s', (_, code, message) => {
    expect(drive(load(code), ['go']).exit).toEqual({
      kind: 'hang',
      isLimit: true,
      message: expect.stringMatching(message),
    });
  });

  describe('of several files', () => {
    const files = {
      'bin/node.py': `${PRELUDE}sys.path.append("..")\nfrom lib import a\nsay(a.text, open("data.txt").read())\ninput()\nimport uuid\nsay(uuid.text)`,
      'bin/uuid.py': 'text = "late"',
      'bin/data.txt': 'data',
      'lib/a.py': 'from .b import text',
      'lib/b.py': 'text = "early"',
    };
    const loadWith = (changes = {}, args: string[] = []) =>
      loadPythonProgram(join(writeProject({ ...files, ...changes }), 'bin/node.py'), args);

    test('loads them, also one with the name of a standard module', () => {
      expect(drive(loadWith(), ['go']).lines).toEqual(['0 early data', '100 late']);
    });

    test('has an identity that covers each of them and the arguments, and nothing else', () => {
      const { identity } = loadWith();
      for (const [name, text] of Object.entries(files))
        expect(loadWith({ [name]: `${text}\n` }).identity, name).not.toBe(identity);
      expect(loadWith({}, ['fast']).identity).not.toBe(identity);
      expect(loadWith({ 'bin/other.py': '' }).identity).toBe(identity);
      expect(loadWith({ 'bin/node.py': files['bin/node.py'].replaceAll('\n', '\r\n') }).identity).toBe(identity);
    });

    test('keeps the code that it was loaded with', () => {
      const folder = writeProject(files);
      const program = loadPythonProgram(join(folder, 'bin/node.py'));
      writeFileSync(join(folder, 'lib/b.py'), 'text = "edited"');
      expect(drive(program).lines).toEqual(['0 early data']);
    });
  });
});

test.each([
  ['node.py', '', true],
  ['node', '#!/usr/bin/env python3\n', true],
  ['node', '#!/home/me/venv/bin/python3.12 -u\n', true],
  ['node', '#!/bin/sh\n# python3\n', false],
])('a file %s that begins with %j is Python: %s', (name, text, expected) => {
  expect(isPythonProgram(join(writeProject({ [name]: text }), name))).toBe(expected);
});
