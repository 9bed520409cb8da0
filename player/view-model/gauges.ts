/** The gauges of a run: their samples so far for a curve, and their values now for a number. */
import type { MetricDefinition, Simulation } from '../../sim/index.ts';
import { MAX_NODES } from '../scene/sample.ts';

export interface Gauge {
  readonly name: string;
  readonly definition: MetricDefinition;
  readonly timesUs: readonly number[];
  /** One value for each of these times; NaN if there was none. */
  readonly values: readonly number[];
  /** The value to show as a number; NaN if there is none. See `ViewModel.hasCurrentGauges`. */
  readonly value: number;
}

/** Gauges read every process, and some every pair. */
const MAX_NODES_WHILE_MOVING = 256;

export function hasCurrentValues({ world }: Simulation, isMoving: boolean): boolean {
  return world.size <= (isMoving ? MAX_NODES_WHILE_MOVING : MAX_NODES);
}

/**
 * The system's gauges, then the engine's. Counters of the engine are shown as rates.
 * @param isCurrent whether to read the values now. That happens only if a UI asks for one.
 */
export function collectGauges(simulation: Simulation, isCurrent = false): readonly Gauge[] {
  const { series, plan } = simulation;
  const { timesUs } = series;
  let current: Readonly<Record<string, number>> | undefined;
  const create = (key: string | null, name: string, definition: MetricDefinition, values: readonly number[]) => ({
    name,
    definition,
    timesUs,
    values,
    get value() {
      if (!isCurrent || key === null) return values.at(-1) ?? Number.NaN;
      current ??= simulation.readGauges();
      return current[key] ?? Number.NaN;
    },
  });
  const gauges: Gauge[] = [];
  for (const [name, values] of series.values) {
    const own = plan.system.metrics[name];
    if (own === undefined) continue;
    // The web UI's worker posts the definition, so it must hold no function.
    const { dependsOn: _, ...definition } = own;
    gauges.push(create(name, own.label ?? name, definition, values));
  }
  for (const [counter, name, description] of RATES) {
    const values = series.values.get(counter);
    if (values !== undefined)
      gauges.push(create(null, name, { unit: '1/s', description }, computeRates(values, timesUs)));
  }
  const values = series.values.get(LIVE);
  const definition = { unit: '', description: 'Processes that run or are paused.' };
  if (values !== undefined) gauges.push(create(LIVE, LIVE, definition, values));
  return gauges;
}

/** A sample without a value does not count. */
export function isAlways({ values, value }: Gauge, constant: number): boolean {
  return [value, ...values].every((each) => each === constant || Number.isNaN(each));
}

/** Its curve would show nothing. This reads only the samples, so it costs no look at the processes. */
export function hasStayedZero({ values }: Pick<Gauge, 'values'>): boolean {
  return values.includes(0) && values.every((each) => each === 0 || Number.isNaN(each));
}

/** Whether a gauge is about something that the run does not have, such as files. */
export function lacksSubject({ definition }: Gauge, all: readonly Gauge[]): boolean {
  return all.some((each) => each.name === definition.needs && isAlways(each, 0));
}

const LIVE = 'live processes';

/** Growth per second. It spans two periods, because two neighbouring samples may be very close. */
function computeRates(values: readonly number[], timesUs: readonly number[]): readonly number[] {
  return values.map((value, i) =>
    i === 0 ? Number.NaN : ((value - (values[i - 2] ?? 0)) * 1e6) / (timesUs[i] - (timesUs[i - 2] ?? 0)),
  );
}

/** Counters of the engine that are shown as rates: counter, name, description. */
const RATES = [
  ['messages sent', 'messages', 'Messages sent in a second of virtual time, requests and replies among them.'],
  ['operations begun', 'operations', "Clients' operations begun in a second of virtual time."],
] as const;
