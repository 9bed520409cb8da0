/** The commands with their arguments and options, as data. `old/0.2.0/commands.json` has those of that version. */
import type { CommandUnknownOpts, Option } from '@commander-js/extra-typings';

interface Described {
  /** Such as `required, optional`; the last one may be `any number`. */
  readonly arguments: string;
  /** By name: `switch`, `value`, `optional value`, a value with its default, or all possible values. */
  readonly options: Readonly<Record<string, string | readonly string[]>>;
}

/** Each command by its name: `peerscope study merge`. */
export function commandsIn(command: CommandUnknownOpts, name = 'peerscope'): Readonly<Record<string, Described>> {
  const below = command.commands.flatMap((each) =>
    [each.name(), ...each.aliases()].map((word) => commandsIn(each, `${name} ${word}`)),
  );
  return Object.assign({ [name]: described(command) }, ...below);
}

function described({ registeredArguments, options }: CommandUnknownOpts): Described {
  const kinds = registeredArguments.flatMap(({ required, variadic }) => [
    required ? 'required' : 'optional',
    ...(variadic ? ['any number'] : []),
  ]);
  const named = options.flatMap((option) =>
    [option.short, option.long].flatMap((name) => (name === undefined ? [] : [[name, takenBy(option)] as const])),
  );
  return { arguments: kinds.join(', '), options: Object.fromEntries(named) };
}

function takenBy({ argChoices, required, optional, defaultValue }: Option): string | readonly string[] {
  if (argChoices !== undefined) return argChoices;
  if (optional) return 'optional value';
  if (!required) return 'switch';
  return defaultValue === undefined ? 'value' : `value, or ${defaultValue}`;
}
