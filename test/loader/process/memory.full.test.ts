/** Runs that need more memory than they may use, in processes with a small heap. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simProcess } from '../../support/cli/as-process.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const written = (name: string, text: string) => {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
};
const inSmallHeap = (...args: string[]) => simProcess(args, () => {}, '--max-old-space-size=100');

const ring = written('ring.yaml', 'system: chord\nduration: 1ms\nnodes: 10000\nworkload: { lookup: { rate: 1/s } }\n');

test('a run that fits is measured, and starts', async () => {
  expect(await inSmallHeap(ring, '--quiet')).toMatchObject({ code: 0, err: '' });
});

test('a study with a cell that cannot fit is refused', async () => {
  const { code, err } = await inSmallHeap('study', ring, '--vary', 'nodes=8,2000000', '--out', join(folder, 'study'));
  expect(code).toBe(2);
  expect(err).toContain('found 2000000, expected fewer: they need');
});

const hoarder = written(
  'hoarder.ts',
  `import { defineMachine, defineSystem } from 'peerscope/protocol';
const node = defineMachine({
  start: (_boot, _saved, ctx) => (ctx.setTimer({ kind: 'hoard' }, 1000), []),
  onTimer() { for (const all = []; ; ) all.push(new Array(1000).fill(0)); },
});
export const hoarder = defineSystem({ name: 'hoarder', roles: { node } });`,
);
const hoarding = written('hoarder.yaml', 'system: hoarder\nduration: 1s\nnodes: 1\n');

test.each(['run', 'verify', 'shrink', 'hunt'])(
  '`peerscope %s` prints an out-of-memory error without a stack trace if a handler fills the heap',
  async (command) => {
    const { code, err } = await inSmallHeap(command, hoarding, '--systems', hoarder);
    expect(err).toMatch(
      /^Out of memory: the run needs more than the \d+ MiB that it may use\.\n {2}Try .*\n {2}If .*\n {2}hint: .*\n$/,
    );
    expect(code).toBe(2);
  },
);

test('if the queue of an overloaded process fills the heap, the out-of-memory error names that cause', async () => {
  const sets = ['nodes=2', 'duration=1h', 'workload.lookup.rate=10000/s', 'processing.time=1s'];
  const { code, err } = await inSmallHeap(ring, '--quiet', ...sets.flatMap((set) => ['--set', set]));
  expect(err).toMatch(/^Out of memory: .*the queue of an overloaded process/s);
  expect(code).toBe(2);
});

test('a study names the runs whose threads ran out of memory', async () => {
  const options = [
    '--systems',
    hoarder,
    '--measure',
    'expectations met',
    '--repeat',
    '2',
    '--out',
    join(folder, 'full'),
  ];
  const { out, err } = await inSmallHeap('study', hoarding, ...options);
  expect(out + err).toContain('out of memory');
  expect(out + err).not.toMatch(/FATAL|stack|\n +at /);
});
