/** The text of `docs/reference/commands.md`, from the declarations that `--help` prints. */
import type { CommandUnknownOpts as Command } from '@commander-js/extra-typings';
import { RUN_APPENDIX } from '../../cli/commands/help.ts';
import { createProgram } from '../../cli/program.ts';
import { createCapturingShell } from '../quoted-outputs.ts';
import { code, formatTable, formatText, GENERATED, joinBlocks } from './markdown.ts';

interface OptionRow {
  readonly flags: string;
  readonly meaning: string;
}

const INTRODUCTION = `Type \`./peerscope\` in a clone, and \`npx peerscope\` in [your own project](../how-to/install.md). \`--help\` after a command prints
its section of this page. The core's commands come first; those from \`export\` on belong to [extensions](../explanation/architecture.md#extensions).

A scenario is a path, or the name of a shipped one: \`chord-churn\` is \`scenarios/chord-churn.yaml\`, and \`famous/paid-twice\` is a
[famous bug](../examples/famous/README.md), whose system is loaded with it. \`replay\` and \`page\` take a shipped lesson as \`lessons/NAME\`.
A path that begins with \`scenarios/\` also means the shipped file, unless your folder has one.

If an output file cannot be written, for example because its folder is missing, the command says so before it runs anything.
An output file that exists is replaced only if you confirm it, or with \`--force\`. Without a terminal, the command refuses before it
runs.

A file gets its name only when it is complete. Until then the old file stays, and the new one has a name such as \`a.csv.1234-0.part\`,
which a kill or a full disk may leave behind. Only the journal of a hunt or a study grows under its own name.
If the file was created or edited while the command ran, or Ctrl-C has cut the run short, the output replaces nothing, even with
\`--force\`: it takes the next free name, such as \`a-2.csv\`, and the command says so.`;

export function formatCommandsPage(): string {
  const program = createProgram(createCapturingShell([], []), () => {});
  const commands = program.commands.flatMap((command) => [command, ...command.commands]);
  const shared = findSharedOptions(commands);
  const summaries = commands.map((command) => {
    const name = fullName(command);
    return [`[${code(name)}](#${name.replaceAll(' ', '-')})`, formatText(command.summary())];
  });
  return `${joinBlocks(
    '# Commands and exit codes',
    GENERATED,
    INTRODUCTION,
    formatTable(['command', 'what it does'], summaries),
    '## Exit codes',
    "A command's section says where it gives a code another meaning.",
    formatTable(['code', 'meaning'], listExitCodes()),
    '## Options of every command',
    formatOptions(listOptions(program)),
    '## Shared options',
    'Each command lists which of these it takes.',
    formatOptions(shared),
    ...commands.map((command) => formatCommand(command, shared)),
  )}\n`;
}

/** Without the name of the program: `study merge`. */
function fullName(command: Command): string {
  return command.parent?.parent ? `${command.parent.name()} ${command.name()}` : command.name();
}

function formatCommand(command: Command, shared: readonly OptionRow[]): string {
  const help = command.createHelp();
  const operands = help
    .visibleArguments(command)
    .map((each) => `- ${code(each.name())}: ${formatText(help.argumentDescription(each))}`);
  const options = listOptions(command);
  const own = options.filter((option) => !shared.some((each) => isSame(each, option)));
  const others = options.filter((option) => !own.includes(option)).map(({ flags }) => code(flags.split(' ')[0]));
  const [notes, examples = ''] = readTextAfterOptions(command).split(/^Examples?:\n/m);
  return joinBlocks(
    `## ${fullName(command)}`,
    code(help.commandUsage(command)),
    formatText(command.description()),
    operands.join('\n'),
    formatOptions(own),
    others.length === 0 ? '' : `[Shared options](#shared-options): ${others.join(', ')}.`,
    formatText(notes.trim()),
    examples === '' ? '' : `\`\`\`sh\n${examples.replace(/^ +/gm, '').trim()}\n\`\`\``,
  );
}

function listOptions(command: Command): readonly OptionRow[] {
  const help = command.createHelp();
  return help
    .visibleOptions(command)
    .filter(({ long }) => long !== '--help')
    .map((option) => ({ flags: option.flags, meaning: help.optionDescription(option) }));
}

const isSame = (a: OptionRow, b: OptionRow) => a.flags === b.flags && a.meaning === b.meaning;

/** The options that several commands declare in the same words. A flag gets only one shared meaning. */
function findSharedOptions(commands: readonly Command[]): readonly OptionRow[] {
  const all = commands.flatMap(listOptions);
  return all
    .filter((option) => all.some((other) => other !== option && isSame(option, other)))
    .filter((option, _, repeated) => repeated.find(({ flags }) => flags === option.flags) === option)
    .sort((a, b) => (a.flags < b.flags ? -1 : 1));
}

function formatOptions(options: readonly OptionRow[]): string {
  const rows = options.map(({ flags, meaning }) => [code(flags), formatText(meaning)]);
  return formatTable(['option', 'meaning'], rows);
}

/** Commander has no getter for the texts of `addHelpText`, so they are cut from the whole help. */
function readTextAfterOptions(command: Command): string {
  const printed: string[] = [];
  command.configureOutput({ writeOut: (text) => printed.push(text) }).outputHelp();
  return printed.join('').slice(command.helpInformation().length).replace(RUN_APPENDIX, '');
}

function listExitCodes(): readonly (readonly string[])[] {
  const [, block] = RUN_APPENDIX.split('Exit codes:\n');
  const lines = block.replace(/\n {3,}/g, ' ');
  return [...lines.matchAll(/^ +(\d+) +(.*)/gm)].map(([, number, meaning]) => [number, meaning]);
}
