import { counted, formatNumber } from '../../sim/base/format.ts';
import { counterexampleYaml } from '../../sim/hunt/counterexamples.ts';
import type { ProtocolTypes } from '../../sim/protocol.ts';
import { missingFieldWarnings } from '../../sim/report/missing-fields.ts';
import { entriesOf, type RawMap, withKey } from '../../sim/scenario/syntax/raw.ts';
import { toStepTexts } from '../../sim/why/causal-trace.ts';
import { formatSteps, traceTitle } from '../../sim/why/trace-text.ts';
import { errorAtCallSite } from './caller.ts';
import { withChecks } from './checks.ts';
import { FailureFiles } from './failure-files.ts';
import { findTestFile, runnerTest, type TestFunction } from './runner.ts';
import { type AnySystem, systemsWith } from './scenario.ts';
import { type FuzzFailure, findFailure } from './search.ts';
import { UndecidedTally } from './undecided.ts';
import { loadVariations, type Variations } from './variations.ts';
import { warnOnce } from './warnings.ts';

export interface FuzzOptions<P extends ProtocolTypes = ProtocolTypes, Settings = unknown>
  extends Variations<P, Settings> {
  /** The number of runs, with the seeds 1, 2, 3, … Default: 100, or no limit if there are `seconds`. */
  readonly runs?: number;
  /** When to stop, also in the middle of a run. */
  readonly seconds?: number;
  /** Run only this seed: the message of a failure names it. */
  readonly seed?: number;
  /** Default: `test` of Vitest or `node:test`. Use `test.only` or `test.skip` to select tests. */
  readonly test?: TestFunction;
}

/**
 * Defines a test that runs the system many times. Each run has another network, other faults and
 * other operations, within the options. If a property or the contract is violated, the test shrinks
 * the run, and fails with a counterexample. It also fails if it could not decide a property.
 *
 * ```ts
 * fuzz('the ring heals', ring, { nodes: [3, 12], faults: ['crash', 'partition'], eventually: ['one ring'] });
 * ```
 *
 * Without `always` and `eventually`, each property of the system that was once true must be true at
 * the end.
 */
export function fuzz<P extends ProtocolTypes, Settings>(
  name: string,
  system: AnySystem<P, Settings>,
  options: FuzzOptions<P, Settings> = {},
): void {
  const { runs, seconds, seed, test = runnerTest, ...variations } = options;
  const errorHere = errorAtCallSite(fuzz);
  test(name, { timeout: Infinity }, async (context) => {
    const own = withChecks(system, [variations.always ?? [], variations.eventually ?? []]);
    const base = loadVariations(own, variations, errorHere);
    const seeds = seed === undefined ? seedsUpTo(runs ?? (seconds === undefined ? 100 : Infinity)) : [seed];
    // A single seed gets no time limit: a run that is cut short would pass.
    const endMs = performance.now() + (seed === undefined ? (seconds ?? Infinity) : Infinity) * 1000;
    const undecided = new UndecidedTally();
    const warnings: string[] = [];
    const found = await findFailure(
      base,
      seeds,
      systemsWith(own),
      () => performance.now() < endMs,
      (each, run) => {
        undecided.add(each, run);
        if (each === seed || each <= RUNS_WITH_WARNINGS) warnings.push(...missingFieldWarnings(run));
      },
    );
    const files = new FailureFiles(findTestFile(context), name);
    if (found !== null) {
      const toSeeIt = await files.write(scenarioText(found, name, system), system.name);
      throw errorHere(failureMessage(found, toSeeIt));
    }
    files.remove();
    warnOnce(warnings, system);
    if (undecided.reasons.length > 0)
      throw errorHere(`No violation was found, but the test is undecided: ${undecided.reasons.join('; ')}`);
  });
}

/** A misspelt field shows in nearly every run, so later ones are not searched for it. */
const RUNS_WITH_WARNINGS = 5;

function* seedsUpTo(count: number): Generator<number> {
  for (let seed = 1; seed <= count; seed++) yield seed;
}

/** The command does not know the properties that the test adds, so the scenario does not name them. */
function scenarioText<P extends ProtocolTypes, Settings>(
  { small: { scenario, failure }, seed }: FuzzFailure,
  test: string,
  { properties }: AnySystem<P, Settings>,
): string {
  const isKnown = (entry: RawMap) => Object.keys(entry).every((name) => Object.hasOwn(properties, name));
  const known = withKey(scenario, 'expect', entriesOf(scenario, 'expect').filter(isKnown));
  return counterexampleYaml(known, failure, `Found: by the test "${test}", with seed ${seed}.`);
}

function failureMessage(found: FuzzFailure, toSeeIt: readonly string[]): string {
  const { seed, original, small, summary, trace, conditions } = found;
  const { property, message, event, text } = small.failure;
  const steps = toStepTexts(trace);
  const section = (title: string, lines: readonly string[]) => (lines.length === 0 ? [] : ['', title, ...lines]);
  const indent = (line: string) => `  ${line}`;
  return [
    `${property}: ${message}`,
    // The first line has the violation already.
    ...summary.filter((line) => !line.includes(message.split('\n')[0])),
    ...section(traceTitle({ steps }), formatSteps(steps)),
    ...section('Conditions', conditions.map(indent)),
    '',
    `Expected: ${text}`,
    `Shrunk from ${counted(original.failure.event, 'event')} to ${formatNumber(event)}.`,
    `To repeat only this run, add "seed: ${seed}" to the options of fuzz.`,
    ...toSeeIt,
  ].join('\n');
}
