import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { createRealTimeProgram } from '../../../../extensions/hosted/real-time/index.ts';
import { eventually } from '../../../support/eventually.ts';
import { needs } from '../../../support/needs.ts';

test.each([
  ['without input', null],
  ['with input', 'more'],
])('a step at the time of a poll, %s, gets the output and asks for a later poll', async (_, input) => {
  needs('a POSIX system');
  const node = createRealTimeProgram('cat', { words: ['cat'], cwd: tmpdir() }).start({ name: 'n0', seed: 0 });
  onTestFinished(() => node.stop());
  let output = node.step(0, 'first');
  await eventually('the line has come back', () => {
    const atUs = output.wakeUs;
    output = node.step(atUs, input);
    expect(output.wakeUs).toBeGreaterThan(atUs);
    return output.lines.includes('first');
  });
});

test('a process gets its second line only after its first output', async () => {
  needs('a POSIX system');
  // The program reports each chunk that it reads, and starts long after both lines were given.
  const script = "process.stdin.on('data', (chunk) => console.log(JSON.stringify(String(chunk))))";
  const program = createRealTimeProgram('chunks', { words: [process.execPath, '-e', script], cwd: tmpdir() });
  const node = program.start({ name: 'n0', seed: 0 });
  onTestFinished(() => node.stop());
  node.step(0, 'init');
  let output = node.step(0, 'gossip');
  let read = [];
  await eventually('both lines were read', () => {
    output = node.step(output.wakeUs, null);
    read = [...read, ...output.lines.map((line) => JSON.parse(line))];
    return read.join('').includes('gossip');
  });
  expect(read).toEqual(['init\n', 'gossip\n']);
});

test('a crash is seen although a child process holds the pipes', async () => {
  needs('a POSIX system');
  const words = ['sh', '-c', 'sleep 1000 & echo a bug >&2; exit 3'];
  const node = createRealTimeProgram('parent', { words, cwd: tmpdir() }).start({ name: 'n0', seed: 0 });
  onTestFinished(() => node.stop());
  await eventually('it has ended', () => node.step(0, null).exit !== null);
  expect(node.step(0, null).exit).toEqual({ kind: 'crash', message: 'exit status 3\na bug' });
});
