import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';
import { renamed } from './renamed.ts';

const EXAMPLES = [
  'export scenarios/chord-churn.yaml --until 1m --perfetto churn.json',
  'export scenarios/gossip-zombie.yaml --from 2m --until 3m --shiviz zombie.log',
  'export supernode-search --from 10s --until 11s --mermaid search.mmd',
];

/** `export <file>`: writes a run for other tools. */
export function addExport(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('export')
    .summary('write a run for Perfetto, ShiViz or Mermaid')
    .description(
      'Runs a scenario or a recording, and writes what happened in a format of another tool (docs/tools.md).',
    )
    .argument('<file>', 'a scenario or a recording')
    .option('--perfetto <file>', 'a timeline for ui.perfetto.dev (JSON)')
    .option('--shiviz <file>', 'a log with vector clocks for ShiViz')
    .option('--mermaid <file>', 'a sequence diagram (Mermaid)')
    .option('--from <time>', 'leave out what happened before this virtual time')
    .option('--until <time>', 'stop at this virtual time')
    .addOption(renamed('--only', '--who <names>', 'only these processes: --who ana,bob'))
    .option('--seed <seed>', "replaces the scenario's seed")
    .option('--set <path=value>', 'edit the scenario first (repeatable)', collect)
    .option('--force', 'replace files that exist, without asking')
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (file, options) => {
      const { exportRun } = await import('../export/export.ts');
      done(await exportRun(file, options, shell));
    });
}
