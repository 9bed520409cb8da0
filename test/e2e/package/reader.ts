/** A reader of the manual, who saves the files of a page and types its commands. */
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect } from 'vitest';
import { root } from '../../support/repository.ts';

/** A user's environment. npm must not ask a registry for a command that is missing. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_|VITEST|NODE_ENV|INIT_CWD)/.test(name))),
  npm_config_offline: 'true',
  npm_config_yes: 'false',
};

export class Reader {
  folder: string;
  /** What the last command printed. */
  printed = '';

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Follows the blocks of a page: files, changes of them, commands, and what those print. */
  follow(page: string): void {
    for (const [, kind, name, text] of page.matchAll(/^```(\w+) ?(\S*)\n([\s\S]*?)^```/gm)) {
      const file = join(this.folder, name);
      if (kind === 'sh') for (const line of text.trimEnd().split('\n')) this.type(line, name === 'fails');
      else if (kind === 'text') expect(this.printed).toContain(text);
      else if (kind === 'diff') writeFileSync(file, changed(readFileSync(file, 'utf8'), text));
      else writeFileSync(file, text);
    }
  }

  /** A command must succeed, unless its block is marked `sh fails`. */
  type(line: string, fails = false): void {
    if (line.startsWith('cd ')) this.folder = join(this.folder, line.slice(3));
    else if (line === 'npm install') this.install();
    else {
      const { status, stdout, stderr } = spawnSync(line, { cwd: this.folder, shell: true, encoding: 'utf8', env });
      this.printed = stripVTControlCharacters(stdout + stderr).replace(/page: (open|explorer)/, 'page: xdg-open');
      expect(status, `${line}\n${this.printed}`).toBe(fails ? 1 : 0);
    }
  }

  /** What npm does, without a registry: unpacks the file that `package.json` names, and takes our Vitest. */
  private install(): void {
    const { peerscope, vitest } = JSON.parse(readFileSync(join(this.folder, 'package.json'), 'utf8')).devDependencies;
    const modules = join(this.folder, 'node_modules');
    const packed = resolve(this.folder, peerscope.replace('file:', ''));
    mkdirSync(join(modules, 'peerscope'), { recursive: true });
    execFileSync('tar', ['-xf', packed, '-C', join(modules, 'peerscope'), '--strip-components=1']);
    addCommand(modules, 'peerscope', 'peerscope/build/peerscope.js');
    if (vitest === undefined) return;
    symlinkSync(join(root, 'node_modules/vitest'), join(modules, 'vitest'), 'junction');
    addCommand(modules, 'vitest', 'vitest/vitest.mjs');
  }
}

export function addCommand(modules: string, name: string, file: string): void {
  const link = join(modules, '.bin', name);
  mkdirSync(dirname(link), { recursive: true });
  chmodSync(join(modules, file), 0o755);
  symlinkSync(join(modules, file), link);
}

function changed(text: string, diff: string): string {
  const [before, after] = [/^-(.*\n)/gm, /^\+(.*\n)/gm].map((lines) =>
    Array.from(diff.matchAll(lines), ([, line]) => line).join(''),
  );
  expect(text).toContain(before);
  return text.replace(before, () => after);
}
