/** `--log`: prints what processes note, as the run goes on. */

import { escapeLine } from '../../sim/base/escape.ts';
import type { Kinded } from '../../sim/contract/protocol-types.ts';
import { formatDuration, type Simulation } from '../../sim/index.ts';
import type { Fact, StepReader } from '../../sim/steps/recorder.ts';
import { nameOf, textContextOf, valueText } from '../../sim/steps/text.ts';
import type { Shell } from '../shell/shell.ts';

/** `1m12.5s  W  sending own data to Z`. */
export class NoteLog implements StepReader {
  private readonly only: readonly string[];
  private readonly shell: Shell;
  /** The longest name at the start. */
  private widest: number | null = null;

  /** @param names of the processes (`W,Z`), or true for all. */
  constructor(names: string | true, shell: Shell) {
    this.only = names === true ? [] : names.split(',');
    this.shell = shell;
  }

  read(fact: Fact, _step: unknown, run: Simulation): void {
    this.widest ??= this.checkNames(run);
    if (fact.what !== 'effect' || fact.effect.kind !== 'note') return;
    const name = nameOf(fact.process, run);
    if (this.only.length > 0 && !this.only.includes(name)) return;
    const text = valueText('note', fact.effect.value as Kinded, textContextOf(run));
    this.shell.out.write(
      `${formatDuration(run.nowUs).padStart(9)}  ${name.padEnd(this.widest)}  ${escapeLine(text)}\n`,
    );
  }

  private checkNames({ world }: Simulation): number {
    for (const name of this.only) {
      if (world.named(name) === undefined) this.shell.err.write(`--log: there is no process "${name}" at the start\n`);
    }
    let widest = 0;
    for (let address = 0; address < world.size; address++)
      widest = Math.max(widest, world.process(address).name.length);
    return widest;
  }
}
