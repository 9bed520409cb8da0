/** `live`: runs a scenario as real processes, and prints the report. */
import { fork } from 'node:child_process';
import packageJson from '../../package.json' with { type: 'json' };
import { LiveNetwork } from '../../real/live/network.ts';
import { LiveError } from '../../real/live/processes.ts';
import { findRefusals, MAX_PROCESSES } from '../../real/live/refusals.ts';
import { openGroup, type SocketAddress } from '../../real/live/udp.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import type { ProcessView } from '../../sim/contract/world.ts';
import { formatDuration } from '../../sim/index.ts';
import type { LiveOptions } from '../commands/live.ts';
import { parseInteger } from '../commands/options.ts';
import { showDashboard } from '../dashboard/open.ts';
import { Outputs } from '../files/outputs.ts';
import { RecordingFile } from '../files/recording-file.ts';
import { loadSource, type Source } from '../load/load.ts';
import { withRunErrors } from '../run/drive.ts';
import { print } from '../run/headless.ts';
import { InputError, invalidOption } from '../shell/errors.ts';
import { EXIT, type ExitCode, exitAfter, exitFor } from '../shell/exit-code.ts';
import { LIVE_PARTICIPANT, MODULE_OPTIONS } from '../shell/modules.ts';
import { printLines, type Shell, withSignalHandler } from '../shell/shell.ts';
import { interactiveTerminal } from '../shell/terminal.ts';
import { liveReport } from './logged-run.ts';
import type { ParticipantScenario } from './participant.ts';
import { openShares, watchShare } from './shares.ts';
import { addressLines, dropLines, killWarnings } from './status.ts';

const MAX_SPEED = 1_000;
const MAX_PORT = 65_535 - MAX_PROCESSES;

export async function live(name: string, options: LiveOptions, shell: Shell): Promise<ExitCode> {
  // The expectations are about the script.
  const set = [...(options.manual ? ['script=[]', 'expect=[]'] : []), ...(options.set ?? [])];
  const source = await loadSource(name, { ...options, set }, shell);
  refuseImpossible(source);
  if (options.dashboard && interactiveTerminal(shell) === null)
    throw new InputError('--dashboard: the dashboard needs a terminal');
  const target = await new Outputs({ 'the scenario itself': source.file }, options, shell).reserve(
    '--record',
    options.record,
    'recording',
  );
  const recording = target && new RecordingFile(target, shell);
  const group = options.multicast ? await openGroup() : null;
  try {
    return await new LiveRun(source, options, group?.address, shell).run(recording);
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

  constructor(source: Source, options: LiveOptions, group: SocketAddress | undefined, shell: Shell) {
    const { plan, file, text, overrides } = source;
    this.source = source;
    this.options = options;
    this.group = group;
    this.shell = shell;
    this.speed = parseSpeed(options.speed);
    const firstPort = parsePort(options.port);
    const create = () =>
      new LiveNetwork({
        ...{ plan, group, firstPort },
        origin: { engine: packageJson.version, scenario: { file, text }, seed: plan.seed, overrides },
        speed: this.speed,
        keep: options.keep === true,
        keepsLog: options.record !== undefined || options.dashboard === true || options.results === 'all',
        fork: () => forkParticipant({ file, text, overrides, seed: plan.seed, code: this.source.code }),
        tell: this.tell,
      });
    this.network = withRunErrors({ seed: plan.seed }, file, create);
  }

  async run(recording: RecordingFile | null): Promise<ExitCode> {
    const { network, options, shell, source } = this;
    const { simulation, recorder } = network;
    const signal = await withSignalHandler(
      shell,
      () => this.play(recording),
      () => network.stop(),
    );
    recording?.attempt(recorder.recording(simulation.finished ? 'complete' : signal ? 'interrupted' : 'stopped'));
    const failure = await network.ended.then(
      () => null,
      (error: unknown) => error,
    );
    if (failure instanceof LiveError) throw new InputError(failure.message);
    const report = withRunErrors(simulation, source.file, () => {
      if (failure !== null) throw failure;
      const transcript = { answers: options.results ?? 'some', only: [] };
      const cutShort = signal === null ? 'stopped' : 'interrupted';
      return liveReport(simulation, { ...source, title: source.shows, cutShort, transcript }, options.record ?? null);
    });
    this.printStatus([...dropLines(network), '']);
    const incomplete = recording?.incomplete ?? null;
    const warnings = [...report.warnings, ...killWarnings(network)];
    await print({ ...report, warnings }, incomplete === null ? [] : [incomplete], { ...options, tui: false }, shell);
    if (incomplete !== null) return EXIT.wrongInput;
    // With --keep, Ctrl-C is the usual end.
    if (signal !== null && !options.keep) return exitAfter(signal);
    return exitFor(report.result, !simulation.finished);
  }

  /** Returns when all processes have ended. */
  private async play(recording: RecordingFile | null): Promise<void> {
    const { network, options, shell, source } = this;
    try {
      const shares = openShares(options.share ?? [], network, this.tell, shell);
      // Loading it later would stall the coordinator.
      if (options.dashboard) await import('../../tui/index.ts');
      await network.start();
      if (network.isOver) return await network.ended.catch(() => {});
      // A bad path must be reported now, and not after the incident.
      recording?.write(network.recorder.recording('unfinished'));
      this.printStatus(addressLines(network, source.plan, this.group, options).map(escapeLine));
      for (const share of shares) void watchShare(share, network);
      await (options.dashboard ? this.watch() : network.ended.catch(() => {}));
    } finally {
      network.stop();
      await network.ended.catch(() => {});
    }
  }

  /** The dashboard has its own simulation, which follows the same log. */
  private async watch(): Promise<void> {
    const { file, text, overrides, seed, plan } = this.source;
    const origin = { scenario: { file, text }, seed: plan.seed, overrides };
    const shown = { plan: this.network.simulation.plan, scenario: this.source, edits: { overrides, seed }, origin };
    await showDashboard(
      { ...shown, replay: null },
      { tui: true, color: this.options.color, speed: String(this.speed) },
      this.shell,
    );
  }

  private readonly tell = ({ name }: ProcessView, text: string): void => {
    const time = formatDuration(Math.round(this.network.simulation.nowUs / 1_000) * 1_000);
    if (!this.options.dashboard) this.printStatus([escapeLine(`${time}  ${name} ${text}`)]);
  };

  private printStatus(lines: readonly string[]): void {
    printLines({ out: this.options.json ? this.shell.err : this.shell.out }, lines);
  }
}

function refuseImpossible({ plan, file }: Source): void {
  const lines = findRefusals(plan).map(
    ({ what, place }) => `${file}${place ? `:${place.line}:${place.column}` : ''}: ${what}`,
  );
  if (lines.length > 0)
    throw new InputError(`${lines.join('\n')}\n  hint: docs/reference/live.md lists what a live network can do`);
}

function forkParticipant(scenario: ParticipantScenario) {
  const child = fork(LIVE_PARTICIPANT, {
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
