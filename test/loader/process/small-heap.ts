/** Runs that need more memory than they may use, in processes with a small heap. */
import { join } from 'node:path';
import { simProcess } from '../../support/cli/as-process.ts';
import { writeFiles } from '../../support/cli/outside.ts';

export const inSmallHeap = (...args: string[]) => simProcess(args, () => {}, '--max-old-space-size=100');

const HOARDER = `import { defineMachine, defineSystem } from 'peerscope/protocol';
const node = defineMachine({
  start: (_boot, _saved, ctx) => (ctx.setTimer({ kind: 'hoard' }, 1000), []),
  onTimer() { for (const all = []; ; ) all.push(new Array(1000).fill(0)); },
});
export const hoarder = defineSystem({ name: 'hoarder', roles: { node } });`;

/** @returns the paths of a large ring, of a system whose handler fills the heap, and of its scenario. */
export function writeLargeRuns(folder: string) {
  writeFiles(folder, {
    'ring.yaml': 'system: chord\nduration: 1ms\nnodes: 10000\nworkload: { lookup: { rate: 1/s } }\n',
    'hoarder.ts': HOARDER,
    'hoarder.yaml': 'system: hoarder\nduration: 1s\nnodes: 1\n',
  });
  return {
    ring: join(folder, 'ring.yaml'),
    hoarder: join(folder, 'hoarder.ts'),
    hoarding: join(folder, 'hoarder.yaml'),
  };
}
