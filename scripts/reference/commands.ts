/** The text of `docs/reference/commands.md`, from the declarations that `--help` prints. */
import type { CommandUnknownOpts as Command } from '@commander-js/extra-typings';
import { RUN_APPENDIX } from '../../cli/commands/help.ts';
import { createProgram } from '../../cli/program.ts';
import { createCapturingShell } from '../quoted-outputs.ts';
import { code, formatTable, formatText, GENERATED, joinBlocks } from './markdown.ts';

const INTRODUCTION = `\`\`\`sh
./peerscope chord-churn --seed 7
./peerscope hunt --help
\`\`\`

The first command runs a scenario. The second prints the options, examples and exit codes of a command.
Type \`./peerscope\` in a clone, and \`npx peerscope\` in [your own project](../how-to/install.md).

A scenario is a path, or the name of a shipped one: \`chord-churn\` is \`scenarios/chord-churn.yaml\`, and \`famous/paid-twice\` is a
[famous bug](../examples/famous/README.md). \`replay\` and \`page\` take a shipped lesson as \`lessons/NAME\`.`;

const OUTPUT_FILES = `A command replaces an existing file only if you confirm it, or with \`--force\`. Without a terminal, it cannot ask, and refuses before it runs.
It never replaces a file that it reads, such as the scenario, a data file, a module or a program.

A file gets its name only when it is complete. Until then the old file stays, and the new one has a name such as \`a.csv.1234-0.part\`,
which a kill or a full disk may leave behind. If the old file was edited while the command ran, or Ctrl-C has cut the run short,
the output takes the next free name, such as \`a-2.csv\`, even with \`--force\`.`;

export function formatCommandsPage(): string {
  const summaries = listCommands().map((command) => [code(fullName(command)), formatText(command.summary())]);
  return `${joinBlocks(
    '# Commands and exit codes',
    GENERATED,
    INTRODUCTION,
    formatTable(['command', 'what it does'], summaries),
    '## The options of a run',
    '`replay` also takes those of the dashboard. `hunt` and `study` use all cores, unless `--workers` gives a number of threads.',
    formatTable(['option', 'meaning'], listRunOptions()),
    '## Exit codes',
    'These are the exit codes of a run. The `--help` of another command says where it gives a code another meaning.',
    formatTable(['code', 'meaning'], listExitCodes()),
    '## Output files',
    OUTPUT_FILES,
  )}\n`;
}

/** The examples that the `--help` of all commands prints, as a block of Markdown for the tests of the manual. */
export function formatHelpExamples(): string {
  const examples = listCommands().flatMap((command) => readHelp(command).match(/(?<=^ +)\.\/peerscope .*/gm) ?? []);
  return ['```sh', ...examples, '```'].join('\n');
}

function listCommands(): readonly Command[] {
  const program = createProgram(createCapturingShell([], []), () => {});
  return program.commands.flatMap((command) => [command, ...command.commands]);
}

function listRunOptions(): readonly (readonly string[])[] {
  const [run] = listCommands();
  return run.options
    .filter(({ hidden }) => !hidden)
    .map(({ flags, description }) => [code(flags), formatText(description)]);
}

/** Without the name of the program: `study merge`. */
function fullName(command: Command): string {
  return command.parent?.parent ? `${command.parent.name()} ${command.name()}` : command.name();
}

/** Commander's `helpInformation` lacks the texts of `addHelpText`. */
function readHelp(command: Command): string {
  const printed: string[] = [];
  command.configureOutput({ writeOut: (text) => printed.push(text) }).outputHelp();
  return printed.join('');
}

function listExitCodes(): readonly (readonly string[])[] {
  const [, block] = RUN_APPENDIX.split('Exit codes:\n');
  const lines = block.replace(/\n {3,}/g, ' ');
  return [...lines.matchAll(/^ +(\d+) +(.*)/gm)].map(([, number, meaning]) => [number, meaning]);
}
