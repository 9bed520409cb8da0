/** `web`: serves the site on this machine, or writes its files. */

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { visible, visibleText } from '../../sim/visible.ts';
import { wholeNumber } from '../commands/options.ts';
import type { WebOptions } from '../commands/tools.ts';
import { ownModule } from '../load/own-systems.ts';
import { InputError, reasonOf, trying } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { fromUser } from '../shell/user.ts';
import { serve } from './serve.ts';
import { type Files, siteFiles } from './site.ts';

export async function web({ build, force, port }: WebOptions, shell: Shell): Promise<ExitCode> {
  const leaveOut = (reason: string) => shell.err.write(`${visibleText(reason)}\nThis scenario has no page.\n`);
  if (build !== undefined) {
    const folder = fromUser(build, shell.env);
    if (force !== true) refuseIfUsed(folder, build);
    const files = await siteFiles(await shell.systems(), ownModule(shell), leaveOut);
    trying(`--build: ${build}`, () => write(files, folder));
    shell.err.write(`${visible(build)}: ${files.size} files for any web host; the first page is index.html\n`);
    return EXIT.ok;
  }
  const wanted = wholeNumber('--port', port, 0);
  return serveUntilSignal(await siteFiles(await shell.systems(), ownModule(shell), leaveOut), wanted, shell);
}

function refuseIfUsed(folder: string, named: string): void {
  let names: readonly string[];
  try {
    names = readdirSync(folder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return;
    throw new InputError(`--build: ${named}: ${code === 'ENOTDIR' ? 'it is not a folder' : reasonOf(error)}`);
  }
  if (names.length > 0) throw new InputError(`--build: ${named} has files already; --force writes there too`);
}

function write(files: Files, folder: string): void {
  for (const [name, content] of files) {
    const file = join(folder, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}

async function serveUntilSignal(files: Files, port: number, shell: Shell): Promise<ExitCode> {
  const server = await serve(files, port).catch((error: NodeJS.ErrnoException) => {
    const reason = error.code === 'EADDRINUSE' ? 'is in use; choose another with --port' : reasonOf(error);
    throw new InputError(`port ${port} ${reason}`);
  });
  const address = server.address() as AddressInfo;
  shell.out.write(`Open http://localhost:${address.port} in a browser. Ctrl-C ends this.\n`);
  await new Promise((resolve) => shell.onSignal(resolve));
  server.close();
  server.closeAllConnections();
  return EXIT.ok;
}
