/** Plays two runs up to the first event that differs, and shows events, effects and states. */
import { differences } from '../../sim/compare/differences.ts';
import { Lockstep, type Side } from '../../sim/compare/lockstep.ts';
import { breakdownText, type Effect, formatDuration, type Kinded } from '../../sim/index.ts';
import { counted, formatNumber } from '../../sim/report/format.ts';
import {
  datedEventText,
  nameOf,
  readableState,
  type TextContext,
  textContextOf,
  valueText,
} from '../../sim/steps/words.ts';
import { visible } from '../../sim/visible.ts';
import { type RunOptions, runIn } from '../load/run-in.ts';
import { guarded, playAll } from '../run/drive.ts';
import { type Palette, paletteFor } from '../shell/colour.ts';
import { EXIT, type ExitCode, exitAfter } from '../shell/exit-code.ts';
import type { EndSignal, Shell } from '../shell/shell.ts';
import { eventWithOrigin } from '../text/origin.ts';
import { leafLines } from './leaves.ts';
import { sideBySide } from './side-by-side.ts';

export interface DiffOptions extends RunOptions {
  readonly json?: true | undefined;
  readonly color: boolean;
}

export async function diff(a: string, b: string, options: DiffOptions, shell: Shell): Promise<ExitCode> {
  const left = await runIn(a, { until: options.until }, shell);
  const right = await runIn(b, options, shell);
  const untilUs = Math.min(left.limitUs, right.limitUs);
  const lockstep = guarded({ seed: left.seed }, a, () => new Lockstep(left.make, right.make, untilUs));
  const { state, signal } = await play(lockstep, a, shell);
  if (options.json === true) {
    if (signal !== null) return exitAfter(signal);
    const names = [left.name, right.name] as const;
    shell.out.write(`${JSON.stringify(jsonOf(lockstep, state, names), null, 2)}\n`);
    return lockstep.diverged || state !== null ? EXIT.expectationFailed : EXIT.ok;
  }
  const palette = paletteFor(shell.out, options.color, shell.env);
  const width = shell.out.isTerminal ? Math.max(60, shell.out.columns) : 100;
  const page = { palette, width };
  const { simulation } = lockstep.left;
  if (!lockstep.diverged) {
    if (state !== null) shell.out.write(`${stateLines(state, page).join('\n')}\n`);
    const { events, nowUs, fingerprint } = simulation;
    shell.out.write(
      `No different event: ${counted(events, 'event')} to ${formatDuration(nowUs)}, fingerprint ${fingerprint}.\n`,
    );
    if (simulation.breakdown !== null) shell.out.write(`Both end there: ${breakdownText(simulation.breakdown)}\n`);
    if (signal !== null) return exitAfter(signal);
    return state === null ? EXIT.ok : EXIT.expectationFailed;
  }
  const lines = [
    ...sideBySide(left.name, right.name, width).map(palette.heading),
    '',
    ...(state === null || state.event > lockstep.agreed ? [] : [...stateLines(state, page), '']),
    ...differenceLines(lockstep, page),
  ];
  shell.out.write(`${lines.join('\n')}\n`);
  return EXIT.expectationFailed;
}

/** A state that differs although all events so far were the same. */
interface StateDifference {
  readonly event: number;
  readonly us: number;
  readonly process: string;
  readonly left: unknown;
  readonly right: unknown;
}

const BATCH = 2_000;

async function play(
  lockstep: Lockstep,
  file: string,
  shell: Shell,
): Promise<{ state: StateDifference | null; signal: EndSignal | null }> {
  let state = everyState(lockstep);
  const part = () =>
    guarded(lockstep.left.simulation, file, () => {
      for (let i = 0; i < BATCH && !lockstep.finished; i++) {
        lockstep.play(1);
        if (!lockstep.diverged) state ??= touchedStates(lockstep);
      }
      return !lockstep.finished;
    });
  const signal = await playAll([part], shell);
  return { state, signal };
}

function everyState(lockstep: Lockstep): StateDifference | null {
  const { size } = lockstep.left.simulation.world;
  if (lockstep.diverged) return null;
  for (let address = 0; address < size; address++) {
    const found = stateAt(lockstep, address);
    if (found !== null) return found;
  }
  return null;
}

function touchedStates(lockstep: Lockstep): StateDifference | null {
  for (const { process } of lockstep.left.last) {
    const found = process < 0 ? null : stateAt(lockstep, process);
    if (found !== null) return found;
  }
  return null;
}

function stateAt({ left, right, agreed }: Lockstep, address: number): StateDifference | null {
  const process = left.simulation.world.process(address);
  const other = right.simulation.world.process(address);
  // Compares the full states: the readable ones may leave out what makes the runs differ.
  if (differences(process.state, other.state, 1).length === 0) return null;
  const { nowUs: us } = left.simulation;
  const [mine, its] = [
    readableState(process.state, textContextOf(left.simulation)),
    readableState(other.state, textContextOf(right.simulation)),
  ];
  return { event: agreed, us, process: process.name, left: mine, right: its };
}

// --- Output ---

function jsonOf({ agreed, diverged, left, right }: Lockstep, state: StateDifference | null, names: readonly string[]) {
  const next = diverged ? nextOf(left, right) : [[], []];
  const sides = [left, right].map((side, index) => ({
    run: names[index],
    next: next[index],
    fingerprint: side.simulation.fingerprint,
  }));
  return {
    same: !diverged && state === null,
    agreed,
    state: state && {
      event: state.event,
      us: state.us,
      process: state.process,
      differences: differences(state.left, state.right),
    },
    left: sides[0],
    right: sides[1],
  };
}

interface Page {
  readonly palette: Palette;
  readonly width: number;
}

const SHOWN_PROCESSES = 6;

function stateLines({ event, us, process, left, right }: StateDifference, { palette, width }: Page): readonly string[] {
  return [
    palette.heading(
      `The first state that differs: ${visible(process)}, after event ${event}, at ${formatDuration(us)}`,
    ),
    ...leafLines(differences(left, right), width),
  ];
}

function differenceLines({ agreed, left, right }: Lockstep, { palette, width }: Page): readonly string[] {
  const [one, other] = [textContextOf(left.simulation), textContextOf(right.simulation)];
  const before =
    agreed === 0 ? 'They differ from the beginning.' : `The events are the same up to event ${formatNumber(agreed)}.`;
  return [
    palette.heading(before),
    ...pairs(...nextOf(left, right), width),
    ...subjectLines(left, right, width),
    ...section('Effects', pairs(effectsText(left, one), effectsText(right, other), width), palette),
    ...section('States that differ', statesLines(left, right, width), palette),
  ];
}

function section(title: string, lines: readonly string[], palette: Palette): readonly string[] {
  return lines.length === 0 ? [] : ['', palette.heading(title), ...lines];
}

/** Puts the lines of both sides next to each other. */
function pairs(left: readonly string[], right: readonly string[], width: number): readonly string[] {
  const rows = Math.max(left.length, right.length);
  return Array.from({ length: rows }, (_, i) =>
    sideBySide(left[i] ?? '(nothing)', right[i] ?? '(nothing)', width),
  ).flat();
}

/** What happened on each side after the last event that is the same. */
function nextOf(left: Side, right: Side): readonly [readonly string[], readonly string[]] {
  const [one, other] = [eventsText(left), eventsText(right)];
  const isSameText = one.join('\n') === other.join('\n');
  return isSameText ? [eventsText(left, eventWithOrigin), eventsText(right, eventWithOrigin)] : [one, other];
}

function eventsText({ last, simulation }: Side, textOf = datedEventText): readonly string[] {
  const { breakdown } = simulation;
  const end = breakdown === null ? [] : [`the run ends here: ${breakdownText(breakdown)}`];
  const context = textContextOf(simulation);
  if (last.length > 0) return [...last.map((event) => textOf(event, context)), ...end];
  if (breakdown !== null) return end;
  return [`nothing more, at ${formatDuration(simulation.nowUs)}`];
}

/** How two messages of the same kind differ. */
function subjectLines(left: Side, right: Side, width: number): readonly string[] {
  const [one, other] = [left.last[0]?.subject ?? null, right.last[0]?.subject ?? null];
  if (one === null || other === null || one.kind !== other.kind) return [];
  return leafLines(differences(one, other), width);
}

function effectsText({ effects }: Side, context: TextContext): readonly string[] {
  return effects.map(({ process, effect }) => `${nameOf(process, context)}: ${effectText(effect, context)}`);
}

function effectText({ kind, target, value, us, name }: Effect, context: TextContext): string {
  const text = (what: 'message' | 'timer' | 'outcome' | 'note') => valueText(what, value as Kinded, context);
  switch (kind) {
    case 'send':
      return `sends ${nameOf(target, context)} ${text('message')}`;
    case 'request':
      return `asks ${nameOf(target, context)} ${text('message')}`;
    case 'multicast':
      return `tells the group ${name} ${text('message')}`;
    case 'reply':
      return `answers ${text('message')}`;
    case 'setTimer':
      return `sets the timer ${text('timer')} to ${formatDuration(us)}`;
    case 'complete':
      return `ends the operation ${target}: ${text('outcome')}`;
    case 'note':
      return `notes ${text('note')}`;
    case 'save':
      return 'saves its state';
    default:
      return [kind, name].filter((part) => part !== '').join(' ');
  }
}

function statesLines(left: Side, right: Side, width: number): readonly string[] {
  const [one, other] = [left.simulation.world, right.simulation.world];
  const lines: string[] = [];
  let shown = 0;
  for (let address = 0; address < Math.max(one.size, other.size) && shown < SHOWN_PROCESSES; address++) {
    const before = address < one.size ? one.process(address) : undefined;
    const after = address < other.size ? other.process(address) : undefined;
    if (before?.status === after?.status && differences(before?.state, after?.state, 1).length === 0) continue;
    shown++;
    lines.push(
      ...sideBySide(titleOf(before), titleOf(after), width),
      ...leafLines(
        differences(
          readableState(before?.state, textContextOf(left.simulation)),
          readableState(after?.state, textContextOf(right.simulation)),
        ),
        width,
      ),
    );
  }
  return lines;
}

function titleOf(process: { readonly name: string; readonly status: string } | undefined): string {
  return process === undefined ? '(no such process)' : `${process.name}, ${process.status}`;
}
