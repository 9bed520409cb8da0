/**
 * Decides where a command writes, before it runs. An output never replaces a file that is read or
 * another output, and it replaces an existing file only if the user agrees. Devices and pipes need
 * no protection.
 */
import { accessSync, constants } from 'node:fs';
import { dirname, sep } from 'node:path';
import { getInputs } from '../../loader/inputs.ts';
import { describeWriteFailure, InputError, orNull, tryOrExplain } from '../../loader/process/errors.ts';
import { resolveUserPath } from '../../loader/process/user.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import type { Shell } from '../shell/shell.ts';
import { ask } from '../shell/terminal.ts';
import { isAmong, isSameFile, type OutputTarget, resolveTarget, statOrNull } from './target.ts';

export class Outputs {
  private readonly shell: Shell;
  private readonly force: boolean;
  private readonly inputs = getInputs();
  /** The outputs so far, and what each of them is. */
  private readonly protectedFiles: { readonly file: string; readonly kind: string }[] = [];

  /** Load the inputs before you reserve an output, so that a clash is refused before the run. */
  constructor({ force = false }: { readonly force?: boolean | undefined }, shell: Shell) {
    this.shell = shell;
    this.force = force;
  }

  /**
   * The target that an option names, or null without one. Asks before it replaces a file.
   * @param kind what will be written: `trace`.
   * @throws InputError if it may not or cannot be written there.
   */
  async reserve(option: string, path: string | undefined, kind: string): Promise<OutputTarget | null> {
    if (path === undefined) return null;
    const target = this.resolve(path, kind, `${option}: `);
    tryOrExplain(`${option}: ${path} cannot be written`, () => checkWritable(target), describeWriteFailure);
    if (target.holds === 'file' && !this.force) await this.confirmReplace(target, option);
    this.protect(target, kind);
    return target;
  }

  /** @throws InputError for an input or another output, except an earlier recording. */
  resolve(path: string, kind: string, where = ''): OutputTarget {
    const target = resolveTarget(path, this.shell.env);
    if (target.holds === 'other') return target;
    const other = this.protectedFiles.find((each) => each.kind !== kind && isSameFile(each.file, target.file));
    if (other !== undefined) throw new InputError(`${where}${path} is the ${other.kind} of this run`);
    const isInput = () => isAmong(target.file, this.inputs);
    if (isInput()) throw new InputError(`${where}${path} is an input of this command`);
    return { ...target, isInput };
  }

  /** Protects the file from all later outputs. */
  protect({ file }: OutputTarget, kind: string): void {
    this.protectedFiles.push({ file, kind });
  }

  private async confirmReplace({ path }: OutputTarget, option: string): Promise<void> {
    if (this.shell.terminal === null) throw new InputError(`${option}: ${path} already exists; --force replaces it`);
    if (await confirm(`${path} exists. Replace it?`, this.shell)) return;
    throw new InputError(`${path} stays as it is; nothing was run`);
  }
}

/** Many outputs are written only after the run, when an error would lose its results. */
export function checkWritable({ file, holds }: OutputTarget): void {
  if (statOrNull(file)?.isDirectory()) throw Object.assign(new Error('it is a directory'), { code: 'EISDIR' });
  // The part file needs the folder. The separator makes it fail if that is a file.
  if (holds !== 'other') accessSync(dirname(file) + sep, constants.W_OK);
}

/** For a folder that is created only if a run fails. A run that passes does not need it, so this is no error. */
export function warnOfUnwritableFolder(option: string, path: string, { env, err }: Shell): void {
  let nearest = resolveUserPath(path, env);
  while (statOrNull(nearest) === null && dirname(nearest) !== nearest) nearest = dirname(nearest);
  if (!isWritable(nearest + sep))
    err.write(`${option}: ${escapeLine(path)} cannot be written, so no run can be saved\n`);
}

const isWritable = (file: string): boolean => orNull(() => accessSync(file, constants.W_OK)) !== null;

/** False without a terminal. */
export async function confirm(question: string, { terminal }: Shell): Promise<boolean> {
  return terminal !== null && /^y(es)?$/i.test(await ask(`${question} [y/N] `, terminal));
}
