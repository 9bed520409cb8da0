import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';

const EXAMPLES = ['web', 'web --build public'];

/** `web`: lessons, scenarios and an editor in the browser. */
export function addWeb(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('web')
    .summary('open lessons, scenarios and an editor in the browser')
    .description('Serves the site to browsers on this machine, or writes it as static files for any web host.')
    .option('--build <folder>', 'write the files into this folder')
    .option('--force', 'write also into a folder that has files')
    .option('--port <n>', 'the port to serve at', '4170')
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (options) => {
      const { web } = await import('../site/web.ts');
      done(await web(options, shell));
    });
}
