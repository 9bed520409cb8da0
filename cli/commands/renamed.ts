import { Option } from '@commander-js/extra-typings';

/**
 * An option whose former name still works, but is not in the help. Without a `--` before them, npm
 * drops `--only` without a trace, and takes `--script` for its shell, so no message could help.
 */
export function renamed<Flags extends string>(former: string, flags: Flags, description: string): Option<Flags> {
  const option = new Option(flags, description);
  option.short = former;
  return option;
}
