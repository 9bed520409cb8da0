/**
 * The files of a failure, in `__failures__/` next to the test: the shrunk scenario and its HTML
 * file.
 */

import { existsSync, mkdirSync, readdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseCodeOptions } from '../../platform/load/code.ts';
import { loadBuiltInSystems } from '../../platform/load/context.ts';
import { loadSource } from '../../platform/load/load.ts';
import { withOwnSystems } from '../../platform/load/own-systems.ts';
import { PROCESS_PACE } from '../../platform/process/pace.ts';
import { portableJoin } from '../../platform/process/paths.ts';
import { commandName } from '../../platform/process/user.ts';
import { shellQuote } from '../../sim/base/escape.ts';
import { findSystemModule } from './system-module.ts';

const FOLDER = '__failures__';

/** What opens a file in the browser, where it is not `xdg-open`. */
const OPENERS: Partial<Record<NodeJS.Platform, string>> = { darwin: 'open', win32: 'explorer' };

export class FailureFiles {
  private readonly scenario: string;
  private readonly page: string;
  private readonly folder: string;
  private readonly testFile: string | null;

  /** @param file the test's file; null for the current folder. */
  constructor(file: string | null, test: string) {
    const name = test
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, '');
    this.testFile = file;
    this.folder = join(file === null ? '.' : dirname(file), FOLDER);
    this.scenario = portableJoin(this.folder, `${name}.yaml`);
    // Windows' Explorer opens only a path with backslashes.
    this.page = join(this.folder, `${name}.html`);
  }

  /** @param system its name. @returns the lines that say how to see the failure. */
  async write(scenario: string, system: string): Promise<readonly string[]> {
    this.remove();
    mkdirSync(this.folder, { recursive: true });
    writeFileSync(this.scenario, scenario);
    const module = this.testFile === null ? null : findSystemModule(this.testFile, system);
    const command = (...args: readonly string[]) => [commandName(process.env), ...args.map(shellQuote)].join(' ');
    // Without the option, the command knows its own systems, and those in `package.json`.
    for (const systems of new Set([module ?? undefined, undefined])) {
      const html = await renderScenario(this.scenario, systems).catch(() => null);
      if (html === null) continue;
      writeFileSync(this.page, html);
      return [
        `To open it in a browser: ${OPENERS[process.platform] ?? 'xdg-open'} ${shellQuote(this.page)}`,
        `To see it in the terminal: ${command(this.scenario, ...(systems ? ['--systems', systems] : []))}`,
      ];
    }
    return [
      'To get an HTML file, add this to the module that exports the system:',
      `  ${command('page', this.scenario, '--out', this.page, '--systems', module ?? 'MODULE')}`,
    ];
  }

  /** Removes the files of an earlier failure, and the folder with the last of them. */
  remove(): void {
    if (!existsSync(this.folder)) return;
    rmSync(this.scenario, { force: true });
    rmSync(this.page, { force: true });
    if (readdirSync(this.folder).length === 0) rmdirSync(this.folder);
  }
}

/** The gallery is not searched: a system of the same name there is not the one that was tested. */
async function renderScenario(file: string, systems: string | undefined): Promise<string> {
  const { renderPage } = await import('../../platform/page/render.ts');
  const { env } = process;
  const givenCode = () => parseCodeOptions({ systems }, env);
  const context = withOwnSystems({ env, systems: loadBuiltInSystems }, { givenCode });
  return renderPage(await loadSource(file, {}, context), PROCESS_PACE);
}
