/**
 * All that the commands may ask of an extension. `extensions/index.ts` lists the extensions, and
 * each may be missing. The shell holds them, so its type is a parameter here, and not an import.
 */

import type { LoaderExtensions } from '../../loader/context.ts';
import type { LoadedExperiment } from '../../loader/experiment.ts';
import type { Source } from '../../loader/load.ts';
import type { LoadedRecording } from '../../loader/recording.ts';
import type { AddCommand } from '../commands/command.ts';
import type { ReplayOptions } from '../commands/running.ts';
import type { Ending, OutputTarget } from '../files/target.ts';
import type { ExitCode } from './exit-code.ts';

/** Code is loaded only when it is needed, so that `--help` and a plain run start fast. */
type Lazy<Module> = () => Promise<Module>;

export interface Extensions<Shell> extends LoaderExtensions {
  readonly export?: WithCommands<Shell>;
  readonly grading?: {
    readonly loadFolderGrading: Lazy<{
      replayFolder(folder: string, options: ReplayOptions, shell: Shell): Promise<ExitCode>;
    }>;
    readonly loadSubmitting: Lazy<{
      submit(recorded: LoadedRecording, options: ReplayOptions, shell: Shell): Promise<ExitCode>;
    }>;
  };
  readonly live?: WithCommands<Shell>;
  readonly maelstrom?: WithCommands<Shell>;
  readonly study?: WithCommands<Shell> & {
    readonly loadVerification: Lazy<{ verifyStudy(file: string, sample: number, shell: Shell): Promise<ExitCode> }>;
  };
  readonly web?: WithCommands<Shell> & {
    readonly loadPageWriter: Lazy<{
      writePage(run: Source, target: OutputTarget, shell: Shell, ending: Ending): Promise<void>;
      writeExperimentPage(
        experiment: LoadedExperiment,
        target: OutputTarget,
        shell: Shell,
        ending: Ending,
      ): Promise<void>;
      writePageBeside(run: Source, shell: Shell): Promise<void>;
    }>;
    readonly loadServer: Lazy<{ serveShippedSite(shell: Shell): Promise<ExitCode> }>;
  };
}

interface WithCommands<Shell> {
  readonly addCommands: (setup: CommandSetup<Shell>) => void;
}

/** What connects a command to its function. */
export interface CommandSetup<Shell> {
  readonly add: AddCommand;
  readonly shell: Shell;
  /** Gets the exit code. */
  readonly done: (code: ExitCode) => void;
  /** Loads the function of a command only when it is called. It gets the shell in place of Commander's last argument. */
  readonly lazily: <Args extends unknown[]>(
    load: Lazy<(...args: [...Args, Shell]) => ExitCode | Promise<ExitCode>>,
  ) => (...args: [...Args, unknown]) => Promise<void>;
  /** Has the effect of one `--bin-arg` for each. */
  readonly addBinArgs: (args: readonly string[]) => void;
}
