import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { renamed } from './renamed.ts';

const NOTES = `
On a terminal the recording opens in the dashboard. In a pipe, or with --no-tui, --json, --quiet or --rewrite, it plays without one.

Exit codes: 0 the same run as recorded, 2 the file is not a complete recording, 3 the run differs from the recording.`;

const EXAMPLES = [
  'scenarios/chord-churn.yaml --record churn.recording',
  'replay churn.recording',
  'replay homework                      # checks each recording and page in a folder',
  'replay --lesson scenarios/lessons/a-key-finds-its-peer.recording',
];

/** `replay <recording>`: plays a recording again, and reports where the run differs. */
export function addReplay(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('replay')
    .summary('play a recording again and check that it is the same run; --lesson goes from stop to stop')
    .description('Plays a recording again, and checks every fingerprint in it on the way.')
    .argument('<recording>', 'a file that --record or the dashboard wrote, or a folder of them')
    .option('--lesson', 'go from bookmark to bookmark, with their notes and questions')
    .option('--rewrite', 'play the file and write it again, after you edited it or the program changed')
    .option('--json', 'print the result as JSON, and nothing else')
    .option('--quiet', 'show no progress')
    .option('--no-tui', 'no dashboard, even on a terminal')
    .option('--record <file>', 'dashboard: record this session, with its "what if" branches')
    .option('--force', 'replace files that exist, without asking')
    .option('--speed <speed>', 'dashboard: 0.1, x10 (virtual over real time), 4/s (events a second) or max')
    .option('--paused', 'dashboard: start paused')
    .option('--at <time>', 'dashboard: start paused at this virtual time')
    .option('--view <panel>', 'dashboard: the panel to show large')
    .option('--large', 'dashboard: large type, for projectors')
    .addOption(
      renamed('--script', '--keys <file>', 'dashboard: a file of keys to press, one on each line (docs/dashboard.md)'),
    )
    .option('--no-color', 'no colours')
    .addHelpText('after', NOTES)
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (file, options) => {
      const { replay } = await import('../replay/replay.ts');
      done(await replay(file, options, shell));
    });
}
