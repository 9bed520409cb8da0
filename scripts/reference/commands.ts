/** The text of `docs/reference/commands.md`, from the declarations that `--help` prints. */
import type { CommandUnknownOpts as Command } from '@commander-js/extra-typings';
import { RUN_APPENDIX } from '../../cli/commands/help.ts';
import { createProgram } from '../../cli/program.ts';
import { createCapturingShell } from '../quoted-outputs.ts';
import { code, formatTable, formatText, GENERATED, joinBlocks } from './markdown.ts';

const INTRODUCTION = `Type \`./peerscope\` in a clone, and \`npx peerscope\` in [your own project](../how-to/install.md). \`--help\` after a command prints
its section of this page.

A scenario is a path, or the name of a shipped one: \`chord-churn\` is \`scenarios/chord-churn.yaml\`, and \`famous/paid-twice\` is a
[famous bug](../examples/famous/README.md), whose system is loaded with it. \`replay\` and \`page\` take a shipped lesson as \`lessons/NAME\`.

An output file that exists is replaced only if you confirm it, or with \`--force\`. Without a terminal, the command refuses before it
runs. The old file stays until the new one is complete.`;

export function formatCommandsPage(): string {
  const program = createProgram(createCapturingShell([], []), () => {});
  const commands = program.commands.flatMap((command) => [command, ...command.commands]);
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
    formatOptions(program),
    ...commands.map(formatCommand),
  )}\n`;
}

/** Without the name of the program: `study merge`. */
function fullName(command: Command): string {
  return command.parent?.parent ? `${command.parent.name()} ${command.name()}` : command.name();
}

function formatCommand(command: Command): string {
  const help = command.createHelp();
  const operands = help.visibleArguments(command).map((each) => [code(each.name()), help.argumentDescription(each)]);
  const [notes, examples = ''] = readTextAfterOptions(command).split(/^Examples?:\n/m);
  return joinBlocks(
    `## ${fullName(command)}`,
    code(help.commandUsage(command)),
    formatText(command.description()),
    formatTable(
      ['argument', 'meaning'],
      operands.map(([name, meaning]) => [name, formatText(meaning)]),
    ),
    formatOptions(command),
    formatText(notes.trim()),
    examples === '' ? '' : `\`\`\`sh\n${examples.replace(/^ +/gm, '').trim()}\n\`\`\``,
  );
}

function formatOptions(command: Command): string {
  const help = command.createHelp();
  const rows = help
    .visibleOptions(command)
    .filter(({ long }) => long !== '--help')
    .map((option) => [code(option.flags), formatText(help.optionDescription(option))]);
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
