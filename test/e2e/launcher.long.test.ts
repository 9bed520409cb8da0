/** The script `./peerscope`, which starts the command in a clone. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { root } from '../support/repository.ts';

const folder = temporaryFolder();
mkdirSync(join(folder, 'homework'));
writeFileSync(join(folder, 'homework/ring.yaml'), 'system: chord\nnodes: 4\nduration: 10s\nconfig: { idBits: 16 }\n');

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

  test('reads and writes files from the folder of the user', () => {
    const args = ['ring.yaml', '--set', "title=it's $HOME", '--trace', 'ring.ndjson', '--quiet'];
    expect(started(join(folder, 'homework'), join(root, 'peerscope'), args)).toMatchObject({ code: 0, err: '' });
    expect(readFileSync(join(folder, 'homework/ring.ndjson'), 'utf8')).toContain("it's $HOME");
  });

  test('works through a link, and names what the user typed', () => {
    symlinkSync(join(root, 'peerscope'), join(folder, 'link'));
    symlinkSync('link', join(folder, 'ps'));
    const at = join(folder, 'homework');
    expect(started(at, '../ps', ['none']).err).toContain('hint: ../ps list shows');
    expect(started(at, 'ps', ['none'], folder + delimiter).err).toContain('hint: ps list shows');
  });
});
