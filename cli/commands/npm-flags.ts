/**
 * `npm run sim x.yaml --seed 3` runs the command `x.yaml 3`: npm takes the option for itself, and
 * sets `npm_config_seed` in the environment. Without a message the run would have a wrong seed.
 */

import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { isInProject, isStartedByNpm, isWindows, npmName } from '../../platform/process/user.ts';
import { shellQuote } from '../../sim/base/escape.ts';

/** An option of a command, as the command declares it. */
export interface Option {
  /** Without its `--`. */
  readonly name: string;
  readonly takesValue: boolean;
}

/** The options of all commands. npm cannot know which command they are for. */
export function listAllOptions(program: CommandUnknownOpts): readonly Option[] {
  const options = [program, ...program.commands.flatMap((command) => [command, ...command.commands])].flatMap(
    (command) => command.options,
  );
  const byName = new Map<string, Option>();
  for (const { long, short, required } of options) {
    // `renamedOption` keeps the former name in `short`.
    for (const name of [long, short].flatMap((flag) => (flag?.startsWith('--') ? flag.slice(2) : [])))
      byName.set(name, { name, takesValue: required || byName.get(name)?.takesValue === true });
  }
  for (const own of [...HANDLED_BY_NPM, ...OWNED_BY_NPM]) byName.delete(own);
  return [...byName.values()];
}

/** npm prints its own version, and says in the environment that no colours are wanted: see `shell/terminal.ts`. */
const HANDLED_BY_NPM = ['version', 'no-color'];

/**
 * Names that are npm's own options too, so their values may not be meant for Peerscope. npm reads
 * `--bin` as `--bin-links`, which is its default and leaves no trace.
 */
const OWNED_BY_NPM = ['only', 'script', 'bin'];

/** npm completes a name that is the beginning of an option of its own. */
const COMPLETED: Readonly<Record<string, string>> = { view: 'viewer' };

type Environment = Readonly<Record<string, string | undefined>>;

/** The message for the user if npm took options, or null if it took none. */
export function explainSwallowedOptions(
  args: readonly string[],
  options: readonly Option[],
  env: Environment,
): string | null {
  if (!isStartedByNpm(env)) return null;
  const reached = new Set(args.filter((arg) => arg.startsWith('--')).map((arg) => arg.slice(2).split('=')[0]));
  const taken = options.flatMap(({ name, takesValue }) => {
    const values = reached.has(name) ? [] : readNpmValues(name, env);
    return values.map((value) => ({
      option: `--${name}`,
      value: value === 'true' ? null : shellQuote(value),
      takesValue,
    }));
  });
  if (isQuiet(env) && !reached.has('quiet')) taken.push({ option: '--quiet', value: null, takesValue: false });
  if (taken.length === 0) return null;
  const commands = isInProject(env)
    ? [`${npmName(env)} ${env.npm_lifecycle_event === 'start' ? 'start' : 'run sim'} -- ${formatOptions(taken, '…')}`]
    : [`${npmName(env)} run sim --`, isWindows(env) ? '.\\peerscope' : './peerscope'].map(
        (start) => `${start} ${reconstructCommand(args, taken)}`,
      );
  const names = [...new Set(taken.map(({ option }) => option))].join(' and ');
  return [
    `npm took ${names} as its own option, so the simulator did not get it.`,
    `Write -- before the arguments${commands.length === 1 ? '' : ', or start it without npm'}:`,
    '',
    ...commands.map((command) => `  ${command}`),
  ].join('\n');
}

/** npm joins the values of a repeated option with empty lines. */
function readNpmValues(name: string, env: Environment): readonly string[] {
  // npm reads `--no-tui` as the option `tui`, set to off.
  if (name.startsWith('no-')) return env[`npm_config_${name.slice(3)}`] === '' ? ['true'] : [];
  const value = env[`npm_config_${COMPLETED[name] ?? name.replaceAll('-', '_')}`];
  return value === undefined || value === '' ? [] : value.split('\n\n');
}

/** npm reads `--quiet` as its log level `warn`. The project's .npmrc sets another level. */
function isQuiet(env: Environment): boolean {
  return env.npm_config_loglevel === 'warn' && env.NPM_CONFIG_LOGLEVEL === undefined;
}

interface SwallowedOption {
  readonly option: string;
  /** Null if npm left it among the arguments. */
  readonly value: string | null;
  readonly takesValue: boolean;
}

/** The command that the user meant. With two values left over, their options are unknown: `…`. */
function reconstructCommand(args: readonly string[], taken: readonly SwallowedOption[]): string {
  const scenario = args.find((arg) => /\.ya?ml$/.test(arg)) ?? args[0];
  const leftOver = args.filter((arg) => arg !== scenario);
  const missingValue = taken.filter(({ takesValue, value }) => takesValue && value === null);
  const isClear = missingValue.length === 1 && leftOver.length === 1;
  const options = formatOptions(taken, isClear ? shellQuote(leftOver[0]) : '…');
  const rest = missingValue.length === 0 ? leftOver : [];
  return [...(scenario === undefined ? [] : [scenario]), ...rest].map(shellQuote).concat(options).join(' ');
}

function formatOptions(taken: readonly SwallowedOption[], missing: string): string {
  return taken
    .map(({ option, takesValue, value }) => [option, value ?? (takesValue ? missing : '')].join(' ').trimEnd())
    .join(' ');
}
