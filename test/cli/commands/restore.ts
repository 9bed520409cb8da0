import { restoreNpmFlags } from '../../../cli/commands/npm-flags.ts';
import { createProgram, reportError } from '../../../cli/program.ts';
import { systems } from '../../../protocols/registry.ts';
import { inShell } from '../../support/cli/fake-shell.ts';

/** The arguments that would run after npm has left these (null if refused), and what the user is told. */
export async function restore(left: readonly string[], env: Readonly<Record<string, string>>, extensions = {}) {
  let args: string | null = null;
  const { err } = await inShell(
    async (shell) => {
      const program = createProgram(shell, () => {});
      try {
        args = (await restoreNpmFlags(left, program, shell)).join(' ');
        return 0;
      } catch (error) {
        return reportError(error, shell);
      }
    },
    { env, systems, extensions },
  );
  return { args, err };
}
