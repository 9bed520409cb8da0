/** Before 0.7.0, a metric without samples had a value. Runs of those versions still get it. */
import {
  type GaugeSample,
  isCorrected,
  type MetricSpec,
  type ProtocolTypes,
  type Versioned,
} from '../../sim/protocol.ts';

/** @param former the former values that were not 0, by metric. */
export function withLegacyValues<P extends ProtocolTypes & { Config: Versioned }, J>(
  metrics: Readonly<Record<string, MetricSpec<P, J>>>,
  former: Readonly<Record<string, number>> = {},
): Readonly<Record<string, MetricSpec<P, J>>> {
  const wrap =
    <Input extends GaugeSample<P, J>>(name: string, formula: (input: Input) => number | undefined) =>
    (input: Input) => {
      const value = formula(input);
      return Number.isNaN(value) && !isCorrected(input.world.config, 'metricsNeedSamples')
        ? (former[name] ?? 0)
        : value;
    };
  return Object.fromEntries(
    Object.entries(metrics).map(([name, { gauge, summary, ...definition }]) => [
      name,
      { ...definition, ...(gauge && { gauge: wrap(name, gauge) }), ...(summary && { summary: wrap(name, summary) }) },
    ]),
  );
}
