/**
 * The files that the current command has read: scenarios, recordings, data files, modules and
 * programs. Whatever reads such a file notes it here, so that no output replaces it.
 */
import { AsyncLocalStorage } from 'node:async_hooks';

const current = new AsyncLocalStorage<Set<string>>();

/** Runs a command with a list of its own, because one process may run several commands. */
export const withInputs = <Result>(command: () => Result): Result => current.run(new Set(), command);

/** Does nothing outside a command, such as in a user's test. @param file an absolute path. */
export function noteInput(file: string): void {
  current.getStore()?.add(file);
}

/** The set grows while the command runs: hosted code, for example, is read when its first node starts. */
export const getInputs = (): ReadonlySet<string> => current.getStore() ?? new Set();
