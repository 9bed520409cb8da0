/** The files of a failure, in `__failures__/` next to the test: a small scenario, and its page. */
import { existsSync, mkdirSync, readdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const FOLDER = '__failures__';

export class FailureFiles {
  readonly scenario: string;
  readonly page: string;
  private readonly folder: string;

  /** @param file the test's file; null for the current folder. */
  constructor(file: string | null, test: string) {
    const name = test
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, '');
    this.folder = join(file === null ? '.' : dirname(file), FOLDER);
    this.scenario = join(this.folder, `${name}.yaml`);
    this.page = join(this.folder, `${name}.html`);
  }

  /** @returns whether there is a page: the command must know the system. */
  async write(scenario: string): Promise<boolean> {
    this.remove();
    mkdirSync(this.folder, { recursive: true });
    writeFileSync(this.scenario, scenario);
    const [{ runProgram }, { processShell }] = await Promise.all([
      import('../../cli/program.ts'),
      import('../../cli/shell/shell.ts'),
    ]);
    const silent = { write: () => {}, isTerminal: false, columns: 80 };
    const shell = { ...processShell(), out: silent, err: silent, terminal: null };
    return (await runProgram(['page', this.scenario, '--out', this.page], shell)) === 0;
  }

  /** Removes the files of an earlier failure, and the folder with the last of them. */
  remove(): void {
    if (!existsSync(this.folder)) return;
    rmSync(this.scenario, { force: true });
    rmSync(this.page, { force: true });
    if (readdirSync(this.folder).length === 0) rmdirSync(this.folder);
  }
}
