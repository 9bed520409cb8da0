/**
 * The run behind a lesson in line mode: the highlights between two steps, and the state of a
 * process.
 */

import { Highlights } from '../../player/lesson/highlights.ts';
import { escapeDeep, escapeLine } from '../../sim/base/escape.ts';
import { formatFlowWithin } from '../../sim/base/flow-style.ts';
import { counted } from '../../sim/base/format.ts';
import { formatDuration, type Plan, type Simulation } from '../../sim/index.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { readableState, textContextOf } from '../../sim/steps/text.ts';
import { hangingIndent, type Layout } from '../text/layout.ts';

/** Plays the run from one step of the lesson to the next. */
export class LessonRun {
  readonly replay: Replay;
  private readonly highlights = new Highlights();
  private stop = -1;

  constructor(recording: Recording, plan: Plan) {
    this.replay = new Replay(recording, plan, this.highlights);
    // Discards the initial starts and checks.
    this.highlights.take();
  }

  /** Returns false if the run diverges from the recording before this step. */
  playTo(stop: number): boolean {
    for (; this.stop < stop; this.stop++) this.replay.play(Number.POSITIVE_INFINITY, true);
    return this.replay.divergence === null;
  }

  playToEnd(): void {
    while (!this.replay.finished) this.replay.play();
  }

  lines({ palette, width }: Layout): readonly string[] {
    const { shown, more } = escapeDeep(this.highlights.take());
    const lines = shown.flatMap(({ us, text, bad }) =>
      hangingIndent(`${formatDuration(us)}  `, text, 4, width).map(bad ? palette.bad : palette.dim),
    );
    const rest = Object.entries(more).filter(([, count]) => count > 0);
    const words = rest.map(([kind, count]) =>
      counted(count, `more ${HIGHLIGHT_NOUNS[kind as keyof typeof HIGHLIGHT_NOUNS]}`),
    );
    const last = rest.length === 0 ? [] : [palette.dim(`    and ${words.join(', ')}`)];
    return lines.length === 0 ? [] : ['', ...lines, ...last, ''];
  }
}

const HIGHLIGHT_NOUNS = {
  fault: 'fault',
  property: 'property change',
  operation: 'failed operation',
  note: 'log message',
} as const;

const STATE_CHARACTERS = 600;

/** The state of the process that the step selects. */
export function processStateLines(
  name: string | null,
  simulation: Simulation,
  { palette, width }: Layout,
): readonly string[] {
  const process = name === null ? undefined : simulation.world.named(name);
  if (process === undefined) return [''];
  const shown = formatFlowWithin(readableState(process.state, textContextOf(simulation)), STATE_CHARACTERS);
  const status = process.status === 'up' ? '' : ` (${process.status})`;
  return ['', ...hangingIndent(`${escapeLine(process.name)}${status}: `, shown, 2, width).map(palette.dim), ''];
}
