// A small run as a text: what was asked and answered, the numbers, and the pictures of some moments.

import { Texts } from '../../../session/view/texts.ts';
import {
  formatDuration,
  formatNumber,
  type ProtocolTypes,
  planOf,
  type RunSummary,
  Simulation,
} from '../../../sim/index.ts';
import { type AnySystem, type Parts, watching } from './runs.ts';
import { sections } from './words.ts';

export interface Story {
  readonly parts: Parts;
  /** Its pictures are drawn at these times, with this process selected. */
  readonly pictures: Readonly<Record<number, string>>;
}

export function storyOf<P extends ProtocolTypes, J>(system: AnySystem<P, J>, { parts, pictures }: Story): string {
  const expect = Object.keys(system.properties).map(watching);
  const simulation = new Simulation<P>(planOf(system, { check: 'event', ...parts, expect }));
  const { world } = simulation;
  const texts = new Texts(system as never, world as never);
  const judged = () => simulation.judged as J;
  const shown = Object.entries(pictures).map(([atUs, name]) => {
    simulation.runUntil(Number(atUs));
    const followed = simulation.history.at(-1) ?? null;
    const focus = { selected: world.named(name)?.address ?? null, followed, legs: [] };
    const gauges = numbersIn(system.gauges?.(world, judged()) ?? {});
    const picture = Object.entries(system.view(world, judged(), focus as never) as object);
    return [
      `at ${formatDuration(Number(atUs))}`,
      [...gauges, ...picture.map(([key, value]) => `${key}: ${JSON.stringify(value)}`)],
    ];
  });
  simulation.run();
  const answers = simulation.history.map(({ issuer, operation, outcome, judgement }) => {
    const { verdict, why, measures = {} } = judgement ?? { verdict: 'no answer' };
    const told = outcome === null ? 'nothing' : texts.outcome(outcome as never);
    const numbers = numbersIn(measures).map((text) => ` (${text})`);
    return `${texts.name(issuer)}: ${texts.operation(operation as never)} → ${told}: ${[verdict, why].filter(Boolean).join(': ')}${numbers.join('')}`;
  });
  const broken = simulation.watches.flatMap(({ name, lastViolation }) =>
    lastViolation === null ? [] : `${name}: ${lastViolation.message}`,
  );
  const summary = numbersIn(system.summary?.(simulation.summary() as RunSummary<P, J>) ?? {});
  return sections({ ...Object.fromEntries(shown), answers, 'broken properties': broken, summary });
}

function numbersIn(numbers: Readonly<Record<string, number>>): string[] {
  return Object.entries(numbers).map(([name, value]) => `${name} ${formatNumber(value, 6)}`);
}

/** Every operation that needs no arguments, each at this rate per second. */
export function allOperations<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  perSecond: number,
): NonNullable<Parts['workload']> {
  const names = Object.keys(system.operations).filter((name) => system.operations[name].step !== true);
  return names.map((operation) => ({ operation, arrivals: { kind: 'rate', perSecond } }));
}
