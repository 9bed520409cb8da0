/**
 * A single server with a queue, as the textbooks have it: jobs arrive as a Poisson process, wait for their turn, are served one after the
 * other. What theory says of it (Pollaczek and Khinchine; Little 1961) must come out of the engine's clock, queue and streams.
 */
import { describe, expect, test } from 'vitest';
import { type Context, defineMachine, type ProtocolTypes, planOf, Simulation } from '../../../sim/index.ts';
import { confidence, mean } from '../../support/engine/statistics.ts';
import { one, systemOf } from './minimal-system.ts';

const S = 1_000_000;

interface StationConfig {
  readonly arrivalMeanUs: number;
  readonly serviceMeanUs: number;
  readonly service: 'exponential' | 'constant';
  /** Jobs that are not counted: the server begins empty, which is not how it usually is. */
  readonly warmUp: number;
}

interface StationState {
  /** When those in the system arrived; the first is being served. */
  readonly waiting: readonly number[];
  readonly served: number;
  /** Sums over the jobs that count: from arrival to the beginning of service, and to its end. */
  readonly waitedUs: number;
  readonly stayedUs: number;
  /** Integral of the number in the system over time, and up to when. */
  readonly area: number;
  readonly sinceUs: number;
}

interface StationTypes extends ProtocolTypes {
  Config: StationConfig;
  Boot: null;
  State: StationState;
  Message: { readonly kind: 'job' };
  Timer: { readonly kind: 'arrive' | 'done' };
}

const source = defineMachine<StationTypes>({
  start(_boot, _durable, ctx) {
    ctx.setTimer({ kind: 'arrive' }, gapUs(ctx));
    return EMPTY;
  },
  onTimer(state, { timer }, ctx) {
    ctx.send(0, { kind: 'job' });
    ctx.setTimer(timer, gapUs(ctx));
    return state;
  },
});

function gapUs({ random, config }: Context<StationTypes>): number {
  return Math.round(random.exponential(config.arrivalMeanUs));
}

const EMPTY: StationState = { waiting: [], served: 0, waitedUs: 0, stayedUs: 0, area: 0, sinceUs: 0 };

const station = defineMachine<StationTypes>({
  start: () => EMPTY,
  onDatagram(state, _input, ctx) {
    const { nowUs } = ctx;
    const waiting = [...state.waiting, nowUs];
    if (waiting.length === 1) serve(ctx);
    return { ...state, waiting, area: areaUntil(nowUs, state), sinceUs: nowUs };
  },
  onTimer(state, _input, ctx) {
    const { nowUs, config } = ctx;
    const [arrivedUs, ...waiting] = state.waiting;
    if (waiting.length > 0) serve(ctx);
    const served = state.served + 1;
    const counts = served > config.warmUp ? 1 : 0;
    return {
      waiting,
      served,
      // The next one's wait ends as this one's service does.
      waitedUs: state.waitedUs + (waiting.length > 0 && counts ? nowUs - waiting[0] : 0),
      stayedUs: state.stayedUs + counts * (nowUs - arrivedUs),
      area: areaUntil(nowUs, state),
      sinceUs: nowUs,
    };
  },
});

function serve(ctx: Context<StationTypes>): void {
  const { service, serviceMeanUs } = ctx.config;
  ctx.setTimer(
    { kind: 'done' },
    service === 'constant' ? serviceMeanUs : Math.round(ctx.random.exponential(serviceMeanUs)),
  );
}

function areaUntil(nowUs: number, { area, waiting, sinceUs }: StationState): number {
  return area + waiting.length * (nowUs - sinceUs);
}

/** Mean wait in seconds, and the two sides of Little's law, of one run of that many jobs. */
function observe(seed: number, service: StationConfig['service'], jobs: number) {
  const system = systemOf<StationTypes>({
    name: 'station',
    roles: { station, source },
    config: { arrivalMeanUs: S / 7, serviceMeanUs: S / 10, service, warmUp: 500 },
    processes: [one('station', null), one('source', null)],
  });
  const durationUs = (jobs / 7) * S;
  const simulation = new Simulation(
    planOf(system, { seed, durationUs, sampleUs: durationUs, network: { latency: { kind: 'constant', us: 0 } } }),
  );
  simulation.run();
  const { served, waitedUs, stayedUs, area, sinceUs } = simulation.world.process(0).state as StationState;
  const counted = served - 500;
  return {
    wait: waitedUs / counted / S,
    inSystem: area / sinceUs,
    throughStay: (stayedUs / counted / S) * (served / (sinceUs / S)),
  };
}

describe('a queue with one server, 70 % busy', () => {
  const runs = (service: StationConfig['service']) =>
    Array.from({ length: 12 }, (_, seed) => observe(seed, service, 15_000));

  test('M/M/1: the mean wait is ρ/(μ − λ) = 233 ms; M/D/1: half of that', () => {
    const markov = runs('exponential');
    const waits = markov.map(({ wait }) => wait);
    expect(Math.abs(mean(waits) - 0.7 / 3)).toBeLessThan(confidence(waits));
    expect(confidence(waits)).toBeLessThan(0.02);
    const regular = runs('constant').map(({ wait }) => wait);
    expect(Math.abs(mean(regular) - 0.7 / 6)).toBeLessThan(confidence(regular));
    expect(confidence(regular)).toBeLessThan(0.01);
    // Little's law holds of each run by itself: the mean number in the system is the rate times the mean stay.
    for (const { inSystem, throughStay } of markov) expect(Math.abs(inSystem / throughStay - 1)).toBeLessThan(0.03);
    expect(mean(markov.map(({ inSystem }) => inSystem))).toBeCloseTo(7 / 3, 1);
  });
});
