import type { Command } from '@commander-js/extra-typings';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';

/** `schema`: lets editors complete and explain scenarios. */
export function addSchema(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('schema')
    .summary('print the JSON Schema of scenarios, for editors')
    .description('Prints the JSON Schema (draft 7) of scenario files. Editors use it to complete and explain keys.')
    .addHelpText('after', examples(shell.env, 'schema > scenario.schema.json'))
    .action(async () => {
      const [{ schemaText }, systems] = await Promise.all([
        import('../../sim/scenario/json-schema.ts'),
        shell.systems(),
      ]);
      shell.out.write(schemaText(systems));
      done(EXIT.ok);
    });
}
