import { refuseNpmFlags } from '../../../cli/commands/npm-flags.ts';
import { createProgram, reportError } from '../../../cli/program.ts';
import { systems } from '../../../protocols/registry.ts';
import { inShell } from '../../support/cli/fake-shell.ts';

/** Whether the command would run after npm has left these arguments, and what the user is told. */
export async function afterNpm(left: readonly string[], env: Readonly<Record<string, string>>, extensions = {}) {
  const { code, err } = await inShell(
    (shell) => {
      const program = createProgram(shell, () => {});
      return refuseNpmFlags(left, program, shell).then(
        () => 0,
        (error) => reportError(error, shell),
      );
    },
    { env, systems, extensions },
  );
  return { runs: code === 0, err };
}
