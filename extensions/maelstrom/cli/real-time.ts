/** A test with real processes: it cannot be repeated, so it is recorded, and never shrunk. */
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Shell } from '../../../cli/shell/shell.ts';
import { type Layout, paragraph } from '../../../cli/text/layout.ts';
import { writeNew } from '../../../loader/disk/write.mjs';
import { describeWriteFailure, orNull, tryOrExplain } from '../../../loader/process/errors.ts';
import { commandName, resolveUserPath } from '../../../loader/process/user.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import { escapeLine, shellQuote } from '../../../sim/base/escape.ts';
import type { Plan, Simulation } from '../../../sim/index.ts';
import type { World } from '../../../sim/protocol.ts';
import { Recorder } from '../../../sim/recording/recorder.ts';
import { type Recording, RecordingTooLarge } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { type Code, formatCommand } from '../../../sim/report/code.ts';
import { type RawMap, scenarioYaml } from '../../../sim/scenario/syntax/raw.ts';
import { findMainSource, isGoExecutable } from '../../hosted/go/executable.ts';
import { stopProcesses } from '../../hosted/processes.ts';
import { Pacer } from '../../hosted/real-time/pacer.ts';
import { nodesOf } from '../metrics.ts';
import { timeLimitUs } from '../settings.ts';
import { SYSTEM_PREFIX } from '../systems.ts';
import type { Types } from '../types.ts';
import { WORKLOADS } from '../workloads/index.ts';
import { type CheckedRun, runSeed, type SeedOptions } from './run-seed.ts';

/** @returns no run if it was given up. */
export async function runInRealTime(
  plan: Plan,
  scenario: RawMap,
  options: SeedOptions,
  shell: Shell,
): Promise<{ readonly run: CheckedRun | null; readonly recording?: Recording }> {
  const pacer = new Pacer();
  const text = scenarioYaml(scenario, ['Shows: a test of real processes in real time.']);
  const origin = { engine: packageJson.version, scenario: { file: `${plan.system.name}.yaml`, text }, overrides: [] };
  let recorder = null as Recorder | null;
  const createPlayer: SeedOptions['createPlayer'] = (simulation) => {
    const player = new Recorder(simulation, { ...origin, seed: plan.seed });
    recorder = player;
    // Starting the processes takes time, and is no lag.
    player.play(0);
    // The rest of the run would only wait for timeouts.
    const nextUs = () => (areClientsDone(simulation) ? Infinity : pacer.advance(performance.now()));
    return () => player.play(Math.min(nextUs(), plan.durationUs));
  };
  const turn = () => sleep(1);
  const isUndecided = () => pacer.explainLag(plan.durationUs) !== null;
  const run = await runSeed(plan, { ...options, createPlayer, isUndecided }, { ...shell, turn }).finally(stopProcesses);
  if (run === null || recorder === null) return { run: null };
  const recording = recorder.recording(recorder.simulation.finished ? 'complete' : 'stopped');
  const lag = pacer.explainLag();
  return { run: lag === null ? run : withoutVerdict(run, lag), recording };
}

/** Whether no client waits for a response, and none will send another request. */
function areClientsDone({ world, nowUs, plan }: Simulation): boolean {
  const ofNodes = world as unknown as World<Types>;
  if (nowUs <= timeLimitUs(ofNodes.config)) return false;
  const lastPhase =
    WORKLOADS[plan.system.name.slice(SYSTEM_PREFIX.length)].finalReads === undefined ? 'serving' : 'done';
  return nodesOf(ofNodes).every(
    ({ state }) => state.phase === lastPhase && state.clients.every(({ call }) => call === null),
  );
}

/** The delay may have caused a violation, or hidden one. */
function withoutVerdict(run: CheckedRun, lag: string): CheckedRun {
  const advice = 'Lower --rate or --node-count, or use a host that is less busy';
  const limit = `The test is undecided, because this host could not keep up: ${lag}. ${advice}`;
  return { ...run, failure: null, limit, checks: run.checks.map((check) => ({ ...check, result: 'undecided' })) };
}

/** @returns the path of the file; null if it would be too large to be read again. */
export function saveRecording(recording: Recording, workload: string, folder: string, { env }: Shell): string | null {
  let text: string;
  try {
    text = recordingText(recording);
  } catch (error) {
    if (error instanceof RecordingTooLarge) return null;
    throw error;
  }
  const write = () => {
    mkdirSync(resolveUserPath(folder, env), { recursive: true });
    return writeNew(resolveUserPath(folder, env), `${workload}-real-time`, '.recording', text);
  };
  return join(folder, tryOrExplain(`--out ${folder}`, write, describeWriteFailure));
}

export function recordingLines(file: string | null, hasFailed: boolean, { env }: Shell, layout: Layout): string[] {
  const command = (...words: string[]) => `  ${escapeLine(formatCommand({ program: commandName(env) }, ...words))}`;
  const note = `Real processes ran in real time, so this run is not repeatable${hasFailed ? ' and was not shrunk' : ''}.`;
  if (file === null) return [...paragraph(`${note} It is too large for a recording.`, 0, layout.width)];
  return [
    ...paragraph(note, 0, layout.width),
    '',
    layout.palette.heading('Replay its recording in the dashboard, or save it as an HTML file'),
    command('replay', file),
    command('page', file, '--out', file.replace(/\.recording$/, '.html')),
  ];
}

/**
 * For a compiled Go program, the same test of its source; otherwise nothing.
 * @param given the options of this test, without `--bin`.
 */
export function goSourceLines(bin: Code, given: readonly string[], { env }: Shell, { palette }: Layout): string[] {
  const bytes = orNull(() => readFileSync(bin.path));
  if (bytes === null || !isGoExecutable(bytes)) return [];
  const main = findMainSource(bytes);
  const source = main === null ? 'FOLDER-OF-MAIN-PACKAGE' : toShortPath(main, resolveUserPath('.', env));
  const args = (bin.args ?? []).map((arg) => `--bin-arg=${arg}`);
  const words = ['maelstrom', 'test', '--bin', source, ...given.filter((word) => word !== '--real-time'), ...args];
  return [
    '',
    palette.heading('This is a Go program. For a repeatable run in virtual time, test its source'),
    `  ${escapeLine([commandName(env), ...words.map(shellQuote)].join(' '))}`,
  ];
}

function toShortPath(path: string, folder: string): string {
  return dirname(path).startsWith(folder) ? relative(folder, path) : path;
}
