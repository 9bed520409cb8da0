/** `--log`: prints the notes of processes, and the faults and requests that cause them. */

import { escapeLine } from '../../sim/base/escape.ts';
import type { Kinded } from '../../sim/contract/protocol-types.ts';
import type { FaultTally } from '../../sim/engine/environment/fault-tally.ts';
import { formatDuration, type Simulation } from '../../sim/index.ts';
import { describeHit } from '../../sim/report/faults.ts';
import type { Fact, FactOf, StepReader } from '../../sim/steps/recorder.ts';
import { factText, nameOf, textContextOf, valueText } from '../../sim/steps/text.ts';
import type { Shell } from '../shell/shell.ts';
import { pad, widthOf } from '../text/layout.ts';

interface Line {
  readonly timeUs: number;
  readonly name: string;
  readonly text: string;
  /** Any process may react to a fault, start or stop, so these pass the filter of names. */
  readonly isCause: boolean;
}

/** Stands in place of a name in the line of a fault. */
const SCENARIO = '*';

/** `1m12.5s  W  sending own data to Z`. */
export class NoteLog implements StepReader {
  private readonly only: readonly string[];
  private readonly shell: Shell;
  /** The longest name at the start. */
  private widest: number | null = null;
  /** The lines of the current step wait, because the engine reports a fault after its effects. */
  private lines: Line[] = [];
  /** How many injections of each fault are logged. Two faults may have the same label. */
  private readonly logged = new Map<FaultTally, number>();

  /** @param names of the processes (`W,Z`), or true for all. */
  constructor(names: string | true, shell: Shell) {
    this.only = names === true ? [] : names.split(',');
    this.shell = shell;
  }

  read(fact: Fact, _step: unknown, run: Simulation): void {
    this.widest ??= this.checkNames(run);
    if (fact.what === 'event' && fact.event.kind !== 'start') this.flush();
    if (fact.what === 'fault' || fact.what === 'script') {
      this.addAction(fact, run);
      return;
    }
    const line = describeFact(fact, run);
    if (line !== null) this.lines.push(line);
  }

  /** Prints the lines of the last step. */
  flush(): void {
    for (const { timeUs, name, text, isCause } of this.lines) {
      if (!isCause && this.only.length > 0 && !this.only.includes(name)) continue;
      const time = formatDuration(timeUs).padStart(9);
      this.shell.out.write(`${time}  ${pad(name, this.widest ?? 0, 'left')}  ${escapeLine(text)}\n`);
    }
    this.lines = [];
  }

  private addAction(action: FactOf<'fault' | 'script'>, run: Simulation): void {
    const { what, label, changed, lasts, armedInEvent, detail } = action;
    const tally = run.faults.find((each) => each.label === label && each.struck > (this.logged.get(each) ?? 0));
    if (tally !== undefined) this.logged.set(tally, tally.struck);
    // A scripted request that has begun has its own line.
    if (what === 'script' && changed > 0) return;
    const hit = tally === undefined ? '' : describeHit(tally, textContextOf(run));
    const remark = changed > 0 || lasts ? hit : `nothing happened: ${tally?.why ?? 'it changed nothing'}`;
    const text = remark === '' || remark === detail?.target ? label : `${label} (${remark})`;
    const line = { timeUs: run.nowUs, name: SCENARIO, text, isCause: true };
    // The line of a fault that names one process replaces the line of its start or stop.
    const others = this.lines.filter(({ name, isCause }) => !isCause || name !== (detail?.target ?? hit));
    // An aimed fault fires during a step. Any other is the cause of its step.
    this.lines = armedInEvent === undefined ? [line, ...others] : [...others, line];
    this.flush();
  }

  private checkNames({ world }: Simulation): number {
    for (const name of this.only) {
      if (world.named(name) === undefined) this.shell.err.write(`--log: there is no process "${name}" at the start\n`);
    }
    let widest = 0;
    for (let address = 0; address < world.size; address++)
      widest = Math.max(widest, widthOf(world.process(address).name));
    return widest;
  }
}

function describeFact(fact: Fact, run: Simulation): Line | null {
  const context = textContextOf(run);
  const toLine = (process: number, text: string, isCause: boolean) => {
    return { timeUs: run.nowUs, name: process < 0 ? SCENARIO : nameOf(process, run), text, isCause };
  };
  if (fact.what === 'effect' && fact.effect.kind === 'note')
    return toLine(fact.process, valueText('note', fact.effect.value as Kinded, context), false);
  if (fact.what === 'began')
    return toLine(fact.record.issuer, `request: ${valueText('operation', fact.record.operation, context)}`, false);
  if (fact.what === 'stopped') return toLine(fact.process, fact.status === 'down' ? 'crashes' : 'exits', true);
  if (fact.what !== 'event') return null;
  const { kind, process, timeUs } = fact.event;
  if (kind === 'start' && timeUs > 0) return toLine(process, 'starts', true);
  return kind === 'action-end' || kind === 'calm' ? toLine(-1, factText(fact, context), true) : null;
}
