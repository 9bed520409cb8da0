/** `web`: serves the site on this machine, or writes its files. */

import { readdirSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { parseInteger } from '../../../cli/commands/options.ts';
import { EXIT, type ExitCode } from '../../../cli/shell/exit-code.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { findCode } from '../../../loader/code.ts';
import { readChangedMs } from '../../../loader/disk/cache.mjs';
import { readVersion, writeAll } from '../../../loader/disk/write.mjs';
import { describeError, InputError, tryOrExplain } from '../../../loader/process/errors.ts';
import { resolveUserPath } from '../../../loader/process/user.ts';
import { escapeLine, escapeText } from '../../../sim/base/escape.ts';
import { counted } from '../../../sim/base/format.ts';
import { DEFAULT_PORT, type WebOptions } from './command.ts';
import { type OwnSite, ownSite } from './own-site.ts';
import { serve } from './serve.ts';
import { type Files, siteFiles } from './site.ts';

/** For the menu. */
export const serveShippedSite = (shell: Shell) => web(undefined, { port: DEFAULT_PORT }, shell);

/** @param source the user's own folder. */
export async function web(source: string | undefined, options: WebOptions, shell: Shell): Promise<ExitCode> {
  const { build, force, port } = options;
  if (build === undefined) {
    const wanted = parseInteger('--port', port, 0);
    return serveUntilSignal((await buildSite(source, shell)).files, wanted, shell);
  }
  const folder = resolveUserPath(build, shell.env);
  if (force !== true) refuseIfUsed(folder, build);
  // Which files the site has is known only after the build.
  const replacesUntilMs = force === true ? Date.now() + 1 : 0;
  const { files, errors } = await buildSite(source, shell);
  tryOrExplain(`--build: ${build}`, () => write(files, folder, replacesUntilMs));
  shell.err.write(`${escapeLine(build)}: ${files.size} files for any web host; the first page is index.html\n`);
  // A script that publishes the site must notice a missing lesson.
  return errors.length === 0 ? EXIT.ok : EXIT.wrongInput;
}

async function buildSite(source: string | undefined, shell: Shell): Promise<OwnSite> {
  if (source === undefined) {
    const leaveOut = (reason: string) =>
      shell.err.write(`${escapeText(reason)}\nThis scenario is left out of the site.\n`);
    return { files: await siteFiles(await shell.systems(), findCode(shell), leaveOut), errors: [] };
  }
  const site = await ownSite(source, shell);
  for (const message of site.errors) shell.err.write(`${escapeText(message)}\n`);
  if (site.errors.length > 0)
    shell.err.write(
      `${escapeLine(source)} has ${counted(site.errors.length, 'error')}. Everything else is on the site.\n`,
    );
  return site;
}

function refuseIfUsed(folder: string, named: string): void {
  let names: readonly string[];
  try {
    names = readdirSync(folder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return;
    throw new InputError(`--build: ${named}: ${code === 'ENOTDIR' ? 'it is not a folder' : describeError(error)}`);
  }
  if (names.length > 0) throw new InputError(`--build: ${named} is not empty; --force writes there anyway`);
}

/** @param replacesUntilMs a file that was changed later stays, and then nothing is written. */
function write(files: Files, folder: string, replacesUntilMs: number): void {
  writeAll(
    Array.from(files, ([name, content]) => {
      const file = join(folder, name);
      return { file, content, replaces: readChangedMs(file) < replacesUntilMs ? readVersion(file) : null };
    }),
  );
}

async function serveUntilSignal(files: Files, port: number, shell: Shell): Promise<ExitCode> {
  const server = await serve(files, port).catch((error: NodeJS.ErrnoException) => {
    const reason = error.code === 'EADDRINUSE' ? 'is in use; choose another with --port' : describeError(error);
    throw new InputError(`port ${port} ${reason}`);
  });
  const address = server.address() as AddressInfo;
  shell.out.write(`Open http://localhost:${address.port} in a browser. Press Ctrl-C to stop.\n`);
  await new Promise((resolve) => shell.onSignal(resolve));
  server.close();
  server.closeAllConnections();
  return EXIT.ok;
}
