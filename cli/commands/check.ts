import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';

const NOTES = `
Exit codes: 0 no violation within the bounds, 1 a violation was found, 2 the scenario cannot be explored.`;

const EXAMPLES = [
  'check scenarios/check/chord-paper.yaml',
  'check scenarios/check/chord-correct.yaml --depth 60',
  'check scenarios/check/supernode-crossed.yaml --after 2s --rounds 0',
];

/** `check <scenario>`: every order of events, for a few processes. */
export function addCheck(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('check')
    .summary('try every order of messages, time-outs and crashes for a few processes, within bounds')
    .description(
      'Explores every state that a small system can reach: messages in any order, timers in any order, and each fault and operation of the scenario once, at any moment (docs/hunting.md says what is left out).',
    )
    .argument('<scenario>', 'a scenario file (YAML) with a few processes')
    .option('--depth <n>', 'the longest path, in moves', '60')
    .option('--rounds <n>', 'how often each timer of each process may fire', '1')
    .option('--losses <n>', 'datagrams that may be lost', '0')
    .option('--duplicates <n>', 'datagrams that may arrive twice', '0')
    .option('--timeouts <n>', 'requests that may time out although an answer is on its way', '0')
    .option('--after <time>', 'start from the state of the run at this time', '0')
    .option('--states <n>', 'the largest number of states to explore', '2000000')
    .option('--set <path=value>', 'edit the scenario first (repeatable)', collect)
    .option('--json', 'print the result as JSON, and nothing else')
    .option('--quiet', 'show no progress')
    .option('--no-color', 'no colours')
    .addHelpText('after', NOTES)
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (file, options) => {
      const { check } = await import('../check/check.ts');
      done(await check(file, options, shell));
    });
}
