/**
 * The delays of the timers and timeouts that a step sets. If random draws decide them, the step runs
 * again with the lowest and highest values of these draws, so that one state stands for all between.
 */
import { indices, maxOf } from '../../base/collections.ts';
import type { Step } from '../../contract/context.ts';
import type { Effect } from '../../contract/effect.ts';
import type { ProtocolTypes, RequestId } from '../../contract/protocol-types.ts';
import type { Distribution } from '../../random/distributions.ts';
import type { Random } from '../../random/random.ts';
import { EXTREMES, MAX_VALUES, ScriptedRandom } from './choices.ts';
import { Hash } from './hash.ts';
import { type Delays, timeoutName, timerName } from './timer-order.ts';

/** Nearly nine years: the delay that stands for one without a limit. */
const LONGEST_US = 0x1_0000_0000_0000;
/** Later draws of a step keep their one value. */
const MAX_VARIED_DRAWS = 8;

export const startsCountdown = ({ kind }: Effect) => kind === 'setTimer' || kind === 'request';

/** What else decides the delays of a step. */
export interface Timing {
  readonly firstRequest: RequestId;
  /** The length of a synchronous round, at whose end timers fire; or null. */
  readonly roundUs: number | null;
  /** Whether a transfer can put off an idle timeout. */
  readonly hasTransfers: boolean;
}

/** The delays of a step, for each of its extreme cases. */
export function listDelays(effects: readonly Effect[], timing: Timing): readonly Delays[] {
  const { roundUs, hasTransfers } = timing;
  // The times in a round at which a timer slips into the next one.
  const offsetsUs = roundUs === null ? [0] : [0, ...effects.map(({ us }) => roundUs - (us % roundUs) + 1)];
  const cases = offsetsUs.map((offsetUs) => readDelays(effects, timing, offsetUs, false));
  return hasTransfers ? [...cases, readDelays(effects, timing, 0, true)] : cases;
}

function readDelays(effects: readonly Effect[], timing: Timing, offsetUs: number, isPutOff: boolean): Delays {
  const { roundUs } = timing;
  const delays = new Map<string, number>();
  let request = timing.firstRequest;
  for (const { kind, name, target, us } of effects) {
    const delayUs = us > 0 ? Math.min(Math.round(us), LONGEST_US) : 0;
    if (kind === 'request') {
      delays.set(timeoutName(request), isPutOff && name === 'idle' ? LONGEST_US : delayUs);
      request++;
    } else if (kind === 'setTimer') {
      const waitUs = roundUs === null ? delayUs : Math.ceil((offsetUs + delayUs) / roundUs) * roundUs - offsetUs;
      // A timer that is set again is the youngest.
      delays.delete(timerName(name, target));
      delays.set(timerName(name, target), waitUs);
    }
  }
  return delays;
}

type End = 0 | 1;

/** Gives some draws, by their number, their lowest (0) or highest (1) value. */
class ExtremeRandom extends ScriptedRandom {
  /** The number of values of each draw so far, also of real numbers and durations. */
  readonly ranges: number[] = [];
  private readonly ends: ReadonlyMap<number, End>;

  constructor(picked: readonly number[], ends: ReadonlyMap<number, End>) {
    super(picked);
    this.ends = ends;
  }

  private nextEnd(size: number): End | undefined {
    return this.ends.get(this.ranges.push(size) - 1);
  }

  override int(n: number): number {
    const [picked, end] = [super.int(n), this.nextEnd(n)];
    return end === undefined ? picked : end * (n - 1);
  }

  override double(): number {
    const end = this.nextEnd(Infinity);
    return end === undefined ? super.double() : EXTREMES[end];
  }

  override sampleUs(distribution: Distribution): number {
    return this.nextEnd(Infinity) === 1 ? findLongestUs(distribution) : super.sampleUs(distribution);
  }
}

function findLongestUs(distribution: Distribution): number {
  if (distribution.kind === 'constant') return distribution.us;
  if (distribution.kind === 'uniform') return distribution.highUs;
  return distribution.kind === 'empirical' ? maxOf(distribution.valuesUs) : LONGEST_US;
}

/**
 * The effects of a step with the extreme values of its draws: all low or high, and each one opposite
 * to the others. A small draw is varied only if it decides nothing but delays, and a coin never.
 * @param picked the values that the search has chosen for the draws of this step.
 */
export function listExtremeEffects(
  run: (random: Random) => Step<ProtocolTypes>,
  picked: readonly number[],
): readonly (readonly Effect[])[] {
  const runWith = (ends: readonly (readonly [number, End])[]) => run(new ExtremeRandom(picked, new Map(ends)));
  const counter = new ExtremeRandom(picked, new Map());
  const usual = run(counter);
  const keepsStep = (draw: number, end: End) => hashWithoutDelays(runWith([[draw, end]])) === hashWithoutDelays(usual);
  const isVaried = (draw: number) => {
    const size = counter.ranges[draw];
    return size > MAX_VALUES || (size > 2 && keepsStep(draw, 0) && keepsStep(draw, 1));
  };
  const varied = indices(Math.min(counter.ranges.length, MAX_VARIED_DRAWS)).filter(isVaried);
  if (varied.length === 0) return [];
  // A single draw has no others, and of two, either one is opposite to the other.
  const opposites = varied.length > 2 ? varied : varied.slice(1);
  return [-1, ...opposites].flatMap((opposite) =>
    [true, false].map(
      (isHigh) => runWith(varied.map((draw) => [draw, isHigh !== (draw === opposite) ? 1 : 0])).effects,
    ),
  );
}

function hashWithoutDelays({ state, effects }: Step<ProtocolTypes>): number {
  return new Hash()
    .addValue(state)
    .addValue(effects.map((effect) => ({ ...effect, us: 0 })))
    .toNumber();
}
