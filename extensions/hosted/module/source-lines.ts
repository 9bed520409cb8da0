/**
 * Where a module called its host. The outputs of a run have no source lines, because they are in its
 * fingerprint. So a new process gets the same inputs, and is asked to report them.
 */
import type { EffectSource } from '../../../sim/contract/machine.ts';
import type { History } from '../history.ts';
import { toKinded } from './kinds.ts';
import type { ModuleOutput } from './lines.ts';

/** The calls in the steps after `before`, up to `after`. */
export function locateCalls(before: History, after: History): readonly EffectSource[] {
  const steps: History[] = [];
  for (let step = after; step.parent !== null; step = step.parent) steps.push(step);
  const firstOwn = steps.includes(before) ? steps.length - steps.indexOf(before) : 0;
  const process = after.origin.program.start(after.origin.launch);
  const sources: EffectSource[] = [];
  try {
    for (const [index, { atUs, line, wallOffsetUs }] of steps.reverse().entries()) {
      const input = index === 0 ? JSON.stringify({ ...JSON.parse(line ?? '{}'), reportsSources: true }) : line;
      const { lines, exit } = process.step(atUs, input, wallOffsetUs);
      if (index >= firstOwn) sources.push(...lines.flatMap((text) => toSource(JSON.parse(text))));
      if (exit !== null) break;
    }
  } finally {
    process.stop();
  }
  return sources;
}

function toSource(output: ModuleOutput): EffectSource | [] {
  if (output.kind !== 'source') return [];
  const { effect: kind, value, stack } = output;
  const subject = kind === 'save' || kind === 'handle' || kind === 'setTimer' ? null : toKinded(value, '');
  return { kind, subject, frames: stack.split('\n').slice(1) };
}
