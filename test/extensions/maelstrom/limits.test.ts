/** A limit of the simulator makes no check fail. */
import { afterAll, expect, test } from 'vitest';
import { stopProcesses } from '../../../extensions/hosted/processes.ts';
import type { Exit, Program } from '../../../extensions/hosted/program.ts';
import { ok, runTest, scriptedProgram } from './harness.ts';

afterAll(stopProcesses);

const ONE_ECHO = { workload: [], script: [{ at: '1s', echo: { node: 'n0', echo: 'a' } }] };
const PAIR = { workload: 'echo', nodes: 2, latencyUs: 0, nemesisIntervalUs: null, messageLimit: 10 };

/** Two nodes pass a request to each other so often, and then respond. */
function bounce(times: number): Program {
  return scriptedProgram((m) => {
    if (m.body.type === 'init') return [ok(m)];
    const { request = m, hops = 0 } = m.body;
    if (hops === times) return [ok(request, { echo: request.body.echo })];
    return [{ src: m.dest, dest: m.dest === 'n0' ? 'n1' : 'n0', body: { type: 'bounce', request, hops: hops + 1 } }];
  });
}

const isUndecided = (finding: string) => finding.startsWith('undecided: ');

test('a loop of messages that ends is valid, also if it comes again after a pause', () => {
  const script = ['1s', '2.5s'].map((at) => ({ at, echo: { node: 'n0', echo: 'a' } }));
  expect(runTest(bounce(600), PAIR, 1, { workload: [], script })).toEqual({});
});

test('messages without end leave the run undecided, and the report names the flag', () => {
  const found = runTest(bounce(Infinity), PAIR, 1, ONE_ECHO);
  expect(found['no message flood']).toMatch(/messages without end.*--message-limit/);
  expect(Object.values(found).every(isUndecided)).toBe(true);
});

test.each<[Exit['kind'], string, boolean]>([
  ['hang', 'any words', true],
  ['crash', 'any words', true],
  ['hang', 'an endless loop', false],
  ['crash', 'socket.bind is not available in a simulation', false],
])('the %s "%s" is a limit if its runtime says so: %s', (kind, message, isLimit) => {
  const step = () => ({ lines: [], log: [], wakeUs: null, exit: { kind, message, ...(isLimit && { isLimit }) } });
  const found = runTest({ name: 'ends', identity: kind + message, start: () => ({ step, stop() {} }) }, PAIR);
  expect(found['no crash'].includes('--real-time')).toBe(isLimit);
  expect(Object.values(found).every(isUndecided)).toBe(isLimit);
});

test('a violation before the limit stays one', () => {
  const loop = (m) => ({ src: m.dest, dest: m.dest, body: { type: 'again' } });
  const program = scriptedProgram(
    (m) => ({ init: [ok(m)], echo: [ok(m, { echo: 'b' }), loop(m)] })[m.body.type] ?? [loop(m)],
  );
  expect(runTest(program, PAIR, 1, ONE_ECHO)['same echo']).toMatch(/^n0 returned another value/);
});
