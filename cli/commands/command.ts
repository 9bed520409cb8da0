/**
 * How a command is declared. This folder has only help texts and options, so `--help` loads no
 * simulator. `cli/program.ts` connects each command to its function, which gets the type of its
 * options from here. An extension does both in its own `cli/`, in `command.ts` and `index.ts`.
 */
import type { Command, CommandUnknownOpts } from '@commander-js/extra-typings';
import { commandName, type Env } from '../../loader/process/user.ts';

interface CommandHelp {
  readonly name: string;
  /** For the list of all commands. */
  readonly summary: string;
  readonly description: string;
  /** After the options. */
  readonly notes?: string;
  readonly examples?: readonly string[];
  readonly isDefault?: true;
}

export type AddCommand = (help: CommandHelp) => Command;

/** The values of the options that a command declares. */
export type OptionsOf<Declare extends (add: AddCommand) => { opts(): object }> = Readonly<
  ReturnType<ReturnType<Declare>['opts']>
>;

export function commandFactory(parent: CommandUnknownOpts, env: Env): AddCommand {
  return ({ name, summary, description, notes, examples: lines, isDefault = false }) => {
    const command = parent.command(name, { isDefault }).summary(summary).description(description);
    if (notes !== undefined) command.addHelpText('after', `\n${notes}`);
    return lines === undefined ? command : command.addHelpText('after', examples(env, ...lines));
  };
}

/** The end of a command's help. @param lines the arguments of each example. */
export function examples(env: Env, ...lines: readonly string[]): string {
  const command = commandName(env);
  const commands = lines.map((line) => {
    // npm would print two lines of its own into the file.
    const isSilent = line.includes(' > ');
    return `  ${isSilent ? command.replace(/ sim --$/, ' --silent$&') : command} ${line}\n`;
  });
  return `\nExample${lines.length === 1 ? '' : 's'}:\n${commands.join('')}`;
}
