import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { eventually } from '../../../support/eventually.ts';
import { hasPython, writeProject } from '../../support/languages.ts';

/** `posix` has the real process ids, of the node and of the server. */
const PROGRAM = 'import posix\nprint(posix.getpid(), posix.getppid(), flush=True)\ninput()\nwhile True: pass';

/** A zombie has ended: it only waits for the system to collect it. */
const isRunning = (pid: string) => /^\s*[^Z\s]/.test(spawnSync('ps', ['-o', 'stat=', '-p', pid]).stdout.toString());

describe.skipIf(!hasPython())('no Python process and no temporary file outlives the command', () => {
  test.each(['its end', 'SIGINT', 'SIGTERM', 'SIGKILL'] as const)('after %s', async (end) => {
    const folder = writeProject({ 'node.py': PROGRAM });
    const script = join(import.meta.dirname, 'testdata/spin.ts');
    const args = [
      '--import',
      './scripts/typescript.mjs',
      script,
      join(folder, 'node.py'),
      end === 'its end' ? 'return' : 'spin',
    ];
    const command = spawn(process.execPath, args, {
      env: { ...process.env, TMPDIR: folder, TSX_DISABLE_CACHE: '1' },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const pids = String(await once(command.stdout, 'data')).match(/\d+/g)!;
    expect(pids).toHaveLength(4);
    if (end !== 'its end') {
      expect(pids.filter(isRunning)).toEqual(pids);
      command.kill(end);
    }
    await eventually('all have ended', () => !pids.some(isRunning));
    expect(readdirSync(folder).filter((name) => name.startsWith('peerscope'))).toEqual([]);
  });
});
