/** The command line: its commands, its help, and its error messages. */
import { Command, CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import packageJson from '../package.json' with { type: 'json' };
import { visibleText } from '../sim/visible.ts';
import { addCheck } from './commands/check.ts';
import { addDiff } from './commands/diff.ts';
import { addExport } from './commands/export.ts';
import { addHunt } from './commands/hunt.ts';
import { addList } from './commands/list.ts';
import { addNew } from './commands/new.ts';
import { optionsOfAll, takenByNpm } from './commands/npm-flags.ts';
import { addPage } from './commands/page.ts';
import { addReplay } from './commands/replay.ts';
import { addRun } from './commands/run.ts';
import { addSchema } from './commands/schema.ts';
import { addShrink } from './commands/shrink.ts';
import { addStudy } from './commands/study.ts';
import { addVerify } from './commands/verify.ts';
import { addWeb } from './commands/web.ts';
import { addWhy } from './commands/why.ts';
import { addWorker } from './commands/worker.ts';
import { withOwnSystems } from './load/own-systems.ts';
import { Defect, InputError } from './shell/errors.ts';
import { EXIT, type ExitCode } from './shell/exit-code.ts';
import type { Shell } from './shell/shell.ts';
import { examples, typed } from './shell/typed.ts';

const EXIT_CODES = `
Exit codes:
  0    all expectations hold
  1    an expectation failed, or the run ended too early to decide it, or the
       system under test broke a rule
  2    the input is wrong: the command line, the scenario, a file;
       or the run has finished, but an output file is incomplete
  3    a run differs from its recording
  4    runs of a study are missing
  70   a bug in Peerscope
  130  interrupted (Ctrl-C), after a report of the run so far
`;

const EXAMPLES = [
  'list',
  'scenarios/chord-churn.yaml',
  'scenarios/chord-churn.yaml --seed 7 --until 2m',
  'scenarios/chord-churn.yaml --json > report.json',
];

/**
 * Runs the command. Never throws.
 * @param args without the program's own name. @returns the exit code.
 */
export async function runProgram(args: readonly string[], shell: Shell): Promise<ExitCode> {
  try {
    let code: ExitCode = EXIT.ok;
    const program = programFor(shell, (ended) => {
      code = ended;
    });
    const taken = takenByNpm(args, optionsOfAll(program), shell.env);
    if (taken !== null) throw new InputError(taken);
    await program.parseAsync(args, { from: 'user' });
    return code;
  } catch (error) {
    return reportError(error, shell);
  }
}

/** All commands with their options. @param done gets the exit code. */
export function programFor(outside: Shell, done: (code: ExitCode) => void): Command {
  const shell = withOwnSystems(outside, () => program.opts().systems);
  const program = new Command(typed(shell.env))
    .description('Peerscope simulates peer-to-peer systems: a scenario and a seed give one run, always the same.')
    .version(packageJson.version)
    .option('--systems <module>', 'a module with your own systems (docs/package.md)')
    .exitOverride()
    .showHelpAfterError('(--help lists the commands and options)')
    .configureOutput({
      writeOut: (text) => shell.out.write(text),
      writeErr: (text) => shell.err.write(visibleText(text)),
      getOutHelpWidth: () => shell.out.columns,
      getErrHelpWidth: () => shell.err.columns,
    })
    .addHelpText('after', () => `\n${optionsOf(run)}${EXIT_CODES}${examples(shell.env, ...EXAMPLES)}`);
  const run = addRun(program, shell, done);
  addList(program, shell, done);
  addReplay(program, shell, done);
  addWhy(program, shell, done);
  addPage(program, shell, done);
  addExport(program, shell, done);
  addWeb(program, shell, done);
  addVerify(program, shell, done);
  addDiff(program, shell, done);
  addHunt(program, shell, done);
  addStudy(program, shell, done);
  addWorker(program, shell, done);
  addShrink(program, shell, done);
  addCheck(program, shell, done);
  addSchema(program, shell, done);
  addNew(program, shell, done);
  return program;
}

/** `run` is the default command, so the main help lists its options too. */
function optionsOf(run: CommandUnknownOpts): string {
  const help = run.helpInformation();
  return help.slice(help.indexOf('Options:')).replace('Options:', 'Options of a run:');
}

/** Prints the error, and returns the exit code for it. */
export function reportError(error: unknown, { err, env }: Shell): ExitCode {
  // Commander has printed its own message.
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.wrongInput;
  if (error instanceof InputError) {
    err.write(`${visibleText(error.message)}\n`);
    return EXIT.wrongInput;
  }
  const message = visibleText(error instanceof Error ? error.message : String(error));
  err.write(
    `This is a bug in Peerscope, not in the scenario:\n  ${message}\nPlease report it with the scenario and this message.\n`,
  );
  if (env.PEERSCOPE_DEBUG === '1') err.write(`${stackOf(error)}\n`);
  else err.write('Set PEERSCOPE_DEBUG=1 in the environment to see where in the code it happened.\n');
  return EXIT.defect;
}

function stackOf(error: unknown): string {
  const origin = error instanceof Defect && error.cause !== undefined ? error.cause : error;
  return origin instanceof Error ? (origin.stack ?? origin.message) : String(origin);
}
