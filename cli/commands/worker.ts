import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';

const NOTES = `
Exit codes: 130 ended by Ctrl-C, 2 the server does not answer or needs another version of Peerscope.`;

const EXAMPLES = ['worker redis://:password@host:6379', 'worker postgres://user:password@host/database --workers 4'];

/** `worker <url>`: makes runs for `study --queue <url>`. */
export function addWorker(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('worker')
    .summary('make runs for studies on other machines')
    .description(
      'Makes the runs of each `study --queue` with the same address, on all cores, until it is stopped (docs/studies.md).',
    )
    .argument('<url>', 'a Redis or PostgreSQL server')
    .option('--workers <n>', 'number of threads; default: one for each core')
    .option('--quiet', 'show no progress')
    .addHelpText('after', NOTES)
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (url, options) => {
      const { worker } = await import('../queue/worker.ts');
      done(await worker(url, options, shell));
    });
}
