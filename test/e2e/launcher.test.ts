/** The script `./peerscope`, which starts the command in a clone. */

import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { root } from '../support/repository.ts';

/** Runs it as a user does in that folder, without what npm and vitest put into the environment. */
function started(cwd: string, command: string, args: readonly string[], path = '') {
  const kept = Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_OPTIONS|VITEST|INIT_CWD)/i.test(name));
  const env = { ...Object.fromEntries(kept), PATH: path + process.env.PATH };
  const { status, stdout, stderr } = spawnSync(command, args, { cwd, env, encoding: 'utf8' });
  return { code: status, out: stdout, err: stderr };
}

describe('./peerscope', () => {
  test('passes flags on, also those that npm would take', () => {
    const { code, out } = started(root, './peerscope', [
      'chord-ring',
      '--until',
      '1s',
      '--strict',
      '--seed',
      '3',
      '--json',
    ]);
    expect(code).toBeLessThan(2);
    expect(JSON.parse(out).scenario).toMatchObject({ seed: '3', overrides: ['strict=true'] });
  });
});
