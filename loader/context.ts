import type { Versioned } from '../sim/contract/corrections.ts';
import type { System } from '../sim/index.ts';
import type { Code } from '../sim/report/code.ts';
import type { Env } from './process/user.ts';

/** What loading a scenario or a recording depends on. */
export interface LoadContext {
  readonly env: Env;
  /** The systems that scenarios may name. Loaded only when needed: `--help` needs none. */
  readonly systems: (version?: Versioned) => Promise<ReadonlyMap<string, System>>;
  /** The same without the user's own: it loads no code of theirs. Default: `systems`. */
  readonly builtInSystems?: LoadContext['systems'];
  /** The code that `--systems` or `--bin` names. */
  readonly givenCode?: () => Code | null;
  /** The arguments of the command, without its options. */
  readonly named?: () => readonly string[];
  /** Gets a line for the user if a file or a module was guessed. */
  readonly warn?: ((line: string) => void) | undefined;
  /** From now on, a full heap ends the process with a plain message. */
  readonly guardMemory?: () => void;
}

/** Enough to find and read files, but not to load code. */
export type FileContext = Pick<LoadContext, 'env' | 'warn'>;

export const loadBuiltInSystems = async () => (await import('../protocols/registry.ts')).systems;
