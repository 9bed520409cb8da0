import { formatBandwidth, formatShare } from '../base/format.ts';
import type { Distribution } from '../random/distributions.ts';
import { refuse } from '../scenario/errors/expectation.ts';
import { durationText } from '../scenario/language/quantities.ts';
import { ends, resolveEnds } from '../scenario/language/selectors.ts';
import { settings, zBandwidth, zDistribution, zProbability } from '../scenario/language/units.ts';
import { ALL, selectorEntry, selectorText } from '../scenario/selector.ts';
import { type Degradation, defineFault } from './fault.ts';
import { duration, FOR, forText, nodes, withoutDefaults } from './parts.ts';

const links = settings({
  nodes: nodes.optional().describe('All links of these nodes, in both directions.'),
  ...ends,
  latency: zDistribution
    .optional()
    .describe('Extra delay, drawn for each packet separately (so packets can overtake each other).'),
  loss: zProbability.optional().describe('Additional probability of loss.'),
  duplicate: zProbability.optional().describe('Additional probability that a datagram arrives twice.'),
  bandwidth: zBandwidth.optional().describe('Upper limit for the bandwidth of each of these links.'),
  for: duration,
});

type Harm = Pick<Degradation, 'loss' | 'duplicate' | 'extraLatency' | 'bandwidth'>;

export const degrade = defineFault({
  schema: links
    .transform(({ nodes, between, from, to, latency, loss, duplicate, bandwidth, for: forUs }, ctx) => {
      const saysEnds = (between ?? from ?? to) !== undefined;
      if (nodes !== undefined && saysEnds) refuse(ctx, 'only one of `nodes`, `between`, or `from` with `to`');
      if ((latency ?? loss ?? duplicate ?? bandwidth) === undefined)
        refuse(ctx, 'at least one of latency, loss, duplicate and bandwidth');
      const where = saysEnds
        ? resolveEnds({ between, from, to }, ctx)
        : { from: nodes ?? ALL, to: ALL, bothWays: true };
      const limit = bandwidth === undefined ? {} : { bandwidth };
      return { ...where, ...limit, extraLatency: latency ?? null, loss: loss ?? 0, duplicate: duplicate ?? 0, forUs };
    })
    .meta({ id: 'degrade', description: 'Links become slower, or lose or duplicate packets. Default: all links.' }),
  label({ from, to, bothWays, forUs, ...harm }) {
    const ends = `${selectorText(from)} ${bothWays ? 'and' : 'to'} ${selectorText(to)}`;
    const isEverywhere = [from, to].every((side) => selectorText(side) === selectorText(ALL));
    return `degrade ${isEverywhere ? 'all links' : ends}${harmText(harm)}${forText(forUs)}`;
  },
  entry({ from, to, bothWays, extraLatency, loss, duplicate, bandwidth, forUs }) {
    const [one, other] = [selectorEntry(from), selectorEntry(to)];
    const latency = extraLatency && latencyEntry(extraLatency);
    return {
      ...(bothWays ? { between: [one, other] } : { from: one, to: other }),
      ...(bandwidth !== undefined && { bandwidth: `${bandwidth}bit/s` }),
      ...withoutDefaults({ latency, loss, duplicate, for: forUs && durationText(forUs) }),
    };
  },
  duration: FOR,
  endedBy: 'heal',
  outage: 'degraded',
  inject({ from, to, forUs, ...degradation }, run) {
    const [senders, receivers] = run.sides([from, to]);
    return run.degrade({ ...degradation, from: senders, to: receivers }, forUs, 'no message used these links');
  },
  keeps: ['between', 'from', 'to'],
});

/** ` with 20% loss, 50ms extra latency`. */
function harmText({ loss, duplicate, extraLatency, bandwidth }: Harm): string {
  const latency = extraLatency?.kind === 'constant' ? durationText(extraLatency.us) : extraLatency?.kind;
  const parts = [
    loss > 0 && `${formatShare(loss)} loss`,
    duplicate > 0 && `${formatShare(duplicate)} duplicates`,
    latency !== undefined && `${latency} extra latency`,
    bandwidth !== undefined && `at most ${formatBandwidth(bandwidth)}`,
  ].filter(Boolean);
  return parts.length === 0 ? '' : ` with ${parts.join(', ')}`;
}

function latencyEntry(latency: Distribution): unknown {
  switch (latency.kind) {
    case 'constant':
      return durationText(latency.us);
    case 'uniform':
      return { uniform: [durationText(latency.lowUs), durationText(latency.highUs)] };
    case 'exponential':
      return { exponential: durationText(latency.meanUs) };
    case 'normal':
      return { normal: { mean: durationText(latency.meanUs), deviation: durationText(latency.deviationUs) } };
    case 'lognormal':
      return { lognormal: { median: durationText(latency.medianUs), sigma: latency.sigma } };
    case 'pareto':
      return { pareto: { minimum: durationText(latency.minimumUs), shape: latency.shape } };
    case 'weibull':
      return { weibull: { scale: durationText(latency.scaleUs), shape: latency.shape } };
    case 'empirical':
      return { empirical: latency.valuesUs.map(durationText) };
  }
}
