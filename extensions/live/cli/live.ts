/** `live`: runs a scenario as real processes, and prints the report. */

import { fork } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseInteger } from '../../../cli/commands/options.ts';
import { showDashboard } from '../../../cli/dashboard/open.ts';
import { type IncompleteFile, incompleteLines, warnOfIncomplete } from '../../../cli/files/incomplete.ts';
import { Outputs } from '../../../cli/files/outputs.ts';
import type { OutputTarget } from '../../../cli/files/target.ts';
import { liveReport } from '../../../cli/replay/logged-run.ts';
import { print } from '../../../cli/run/print.ts';
import { EXIT, type ExitCode, exitAfter, exitFor } from '../../../cli/shell/exit-code.ts';
import { MODULE_OPTIONS, resolveEntry } from '../../../cli/shell/modules.ts';
import { printLines, type Shell, withSignalHandler } from '../../../cli/shell/shell.ts';
import { interactiveTerminal } from '../../../cli/shell/terminal.ts';
import { loadSource, type Source } from '../../../loader/load.ts';
import { describeWriteFailure, InputError, invalidOption, tryOrExplain } from '../../../loader/process/errors.ts';
import { withRunErrors } from '../../../loader/process/run-errors.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import { escapeLine } from '../../../sim/base/escape.ts';
import type { ProcessView } from '../../../sim/contract/world.ts';
import { formatDuration } from '../../../sim/index.ts';
import { LiveNetwork } from '../network.ts';
import { LiveError } from '../processes.ts';
import { findRefusals, MAX_PROCESSES } from '../refusals.ts';
import { openGroup, type SocketAddress } from '../udp.ts';
import type { LiveOptions } from './command.ts';
import { LogFile } from './log-file.ts';
import type { ParticipantScenario } from './participant.ts';
import { openShares, watchShare } from './shares.ts';
import { addressLines, dropLines, killWarnings } from './status.ts';

/** The report repeats only so many of the warnings that were printed during the run. */
const MAX_WARNINGS = 20;
const MAX_SPEED = 1_000;
const MAX_PORT = 65_535 - MAX_PROCESSES;

export async function live(name: string, options: LiveOptions, shell: Shell): Promise<ExitCode> {
  // The expectations are about the script.
  const set = [...(options.manual ? ['script=[]', 'expect=[]'] : []), ...(options.set ?? [])];
  const source = await loadSource(name, { ...options, set }, shell);
  refuseImpossible(source);
  if (options.dashboard && interactiveTerminal(shell) === null)
    throw new InputError('--dashboard: the dashboard needs a terminal');
  const target = await new Outputs(options, shell).reserve('--record', options.record, 'recording');
  const group = options.multicast ? await openGroup() : null;
  try {
    return await new LiveRun(source, options, group?.address, shell).run(target);
  } finally {
    group?.socket.close();
  }
}

class LiveRun {
  private readonly source: Source;
  private readonly options: LiveOptions;
  private readonly group: SocketAddress | undefined;
  private readonly shell: Shell;
  private readonly speed: number;
  private readonly network: LiveNetwork;
  /** For the report: a dashboard hides them while the network runs. */
  private readonly warnings: string[] = [];
  private logFile: LogFile | null = null;

  constructor(source: Source, options: LiveOptions, group: SocketAddress | undefined, shell: Shell) {
    const { plan, file, text, overrides } = source;
    this.source = source;
    this.options = options;
    this.group = group;
    this.shell = shell;
    this.speed = parseSpeed(options.speed);
    const firstPort = parsePort(options.port);
    const folder = createTemporaryFolder();
    const create = () =>
      new LiveNetwork({
        ...{ plan, folder, group, firstPort },
        origin: { engine: packageJson.version, scenario: source.portable, seed: plan.seed, overrides },
        speed: this.speed,
        keep: options.keep === true,
        keepsLog: options.dashboard === true || options.results === 'all',
        fork: () => forkParticipant({ file, text, overrides, seed: plan.seed, code: this.source.code }),
        onEntry: (entry) => this.logFile?.add(entry),
        tell: this.tell,
        warn: this.warn,
      });
    this.network = withRunErrors({ seed: plan.seed }, file, create);
  }

  async run(target: OutputTarget | null): Promise<ExitCode> {
    const { network, options, shell, source } = this;
    const { simulation } = network;
    const signal = await withSignalHandler(
      shell,
      () => this.play(target),
      () => network.stop(),
    ).catch((error: unknown) => {
      warnOfIncomplete(this.logFile?.close('unfinished') ?? null, shell);
      throw error;
    });
    const failure = await this.awaitFailure();
    const cutShort = signal === null ? 'stopped' : 'interrupted';
    // With --keep, Ctrl-C is the usual end.
    const isInterrupted = signal !== null && !options.keep;
    const how = simulation.finished ? 'complete' : isInterrupted ? 'interrupted' : 'stopped';
    const incomplete = this.logFile?.close(failure === null ? how : 'unfinished') ?? null;
    if (failure !== null) warnOfIncomplete(incomplete, shell);
    if (failure instanceof LiveError) throw new InputError(failure.message);
    const report = withRunErrors(simulation, source.file, () => {
      if (failure !== null) throw failure;
      const transcript = { answers: options.results ?? 'some', only: [] };
      return liveReport(
        simulation,
        { ...source, title: source.shows, cutShort, transcript },
        incomplete?.file ?? options.record ?? null,
      );
    });
    this.printStatus([...dropLines(network), '']);
    const warnings = [...report.warnings, ...this.warnings, ...killWarnings(network)];
    await print({ ...report, warnings }, incomplete === null ? [] : [incomplete], { ...options, tui: false }, shell);
    if (isInterrupted) return exitAfter(signal);
    if (incomplete !== null) return EXIT.wrongInput;
    return exitFor(report.result, !simulation.finished);
  }

  /** Returns when all processes have ended. */
  private async play(target: OutputTarget | null): Promise<void> {
    const { network, options, shell, source } = this;
    try {
      const shares = openShares(options.share ?? [], network, this.warn, shell);
      // Loading it later would stall the coordinator.
      if (options.dashboard) await import('../../../tui/index.ts');
      await network.start();
      // A network that fails to start leaves an old file as it is.
      if (network.isOver && (await this.awaitFailure()) !== null) return;
      this.logFile = target && new LogFile(target, network.recorder, this.tellOfRecording);
      if (network.isOver) return;
      this.printStatus(addressLines(network, source.plan, this.group, options).map(escapeLine));
      for (const share of shares) void watchShare(share, network);
      await (options.dashboard ? this.watch() : this.awaitFailure());
    } finally {
      network.stop();
      await this.awaitFailure();
    }
  }

  /** Waits for the end of the network. @returns the error that ended it, or null. */
  private awaitFailure(): Promise<unknown> {
    return this.network.ended.then(
      () => null,
      (error: unknown) => error,
    );
  }

  /** The dashboard has its own simulation, which follows the same log. */
  private async watch(): Promise<void> {
    const { portable, overrides, seed, plan } = this.source;
    const origin = { scenario: portable, seed: plan.seed, overrides };
    const shown = { plan: this.network.simulation.plan, scenario: this.source, edits: { overrides, seed }, origin };
    // The network writes the recording.
    const { record, ...options } = this.options;
    await showDashboard({ ...shown, replay: null }, { ...options, tui: true, speed: String(this.speed) }, this.shell);
  }

  private readonly warn = (process: ProcessView, text: string): void => {
    if (this.warnings.length < MAX_WARNINGS) this.warnings.push(`At ${this.formatNow()}: ${process.name} ${text}.`);
    this.tell(process, text);
  };

  private readonly tellOfRecording = (incomplete: IncompleteFile | null): void => {
    this.printEvent(incomplete ? incompleteLines(incomplete).join(' ') : `${this.options.record} has caught up`);
  };

  private readonly tell = ({ name }: ProcessView, text: string): void => this.printEvent(`${name} ${text}`);

  private printEvent(text: string): void {
    if (!this.options.dashboard) this.printStatus([escapeLine(`${this.formatNow()}  ${text}`)]);
  }

  private formatNow(): string {
    return formatDuration(Math.round(this.network.simulation.nowUs / 1_000) * 1_000);
  }

  private printStatus(lines: readonly string[]): void {
    printLines({ out: this.options.json ? this.shell.err : this.shell.out }, lines);
  }
}

function refuseImpossible({ plan, file }: Source): void {
  const lines = findRefusals(plan).map(
    ({ what, place }) => `${file}${place ? `:${place.line}:${place.column}` : ''}: ${what}`,
  );
  if (lines.length > 0)
    throw new InputError(`${lines.join('\n')}\n  hint: docs/how-to/run-live.md lists what a live network can do`);
}

function createTemporaryFolder(): string {
  const create = () => mkdtempSync(join(tmpdir(), 'peerscope-live-'));
  return tryOrExplain(`the temporary folder ${tmpdir()} (TMPDIR) cannot be used`, create, describeWriteFailure);
}

function forkParticipant(scenario: ParticipantScenario) {
  const child = fork(resolveEntry('./participant.ts', import.meta.url), {
    execArgv: [...MODULE_OPTIONS],
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    // Ctrl-C must reach only the coordinator, which ends the run and then this process.
    detached: true,
  });
  child.send(scenario, () => {});
  return child;
}

function parseSpeed(text = '1'): number {
  const speed = Number(text.replace(/^x/, ''));
  if (speed >= 1 / MAX_SPEED && speed <= MAX_SPEED) return speed;
  throw invalidOption('--speed', text, `a factor from ${1 / MAX_SPEED} to ${MAX_SPEED}, such as 10`);
}

function parsePort(text: string | undefined): number | null {
  const port = text === undefined ? null : parseInteger('--port', text, 1);
  if (port !== null && port > MAX_PORT) throw invalidOption('--port', text, `a port up to ${MAX_PORT}`);
  return port;
}
