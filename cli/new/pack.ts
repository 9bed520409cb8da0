/** Packs this Peerscope into one file that `npm install` takes, from a clone or from where it is installed. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { InputError } from '../shell/errors.ts';
import { isClone, PROJECT } from '../shell/modules.ts';

/**
 * Returns the path of the file. Its name has a hash of the content, because npm refuses a file that has
 * changed since the last install.
 * @throws InputError if that fails.
 */
export function pack(into: string): string {
  if (isClone) run(process.execPath, ['scripts/package.mjs'], PROJECT);
  const root = isClone ? PROJECT : join(PROJECT, '..');
  const copy = mkdtempSync(join(tmpdir(), 'peerscope-'));
  try {
    for (const name of ['build', 'README.md', 'LICENSE'])
      cpSync(join(root, name), join(copy, name), { recursive: true });
    // Scripts and tools are for a clone, and npm would warn about them.
    const { scripts, devDependencies, workspaces, allowScripts, ...manifest } = JSON.parse(
      readFileSync(join(root, 'package.json'), 'utf8'),
    );
    writeFileSync(join(copy, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
    mkdirSync(into, { recursive: true });
    const name = run('npm', ['pack', '--silent'], copy).trim();
    const hash = createHash('sha256')
      .update(readFileSync(join(copy, name)))
      .digest('hex')
      .slice(0, 8);
    const file = join(into, name.replace(/\.tgz$/, `-${hash}.tgz`));
    cpSync(join(copy, name), `${file}.part`);
    renameSync(`${file}.part`, file);
    return file;
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

function run(command: string, args: readonly string[], cwd: string): string {
  const shell = process.platform === 'win32' && command === 'npm';
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd, shell, encoding: 'utf8' });
  if (status === 0) return stdout;
  throw new InputError(`Peerscope cannot be packed: ${(error?.message ?? stderr).trim()}`);
}
