/** What `npm test` runs if its arguments select nothing. */
import { parseCLI } from 'vitest/node';

/** The engine, the five systems, the player, the dashboard, replay, and the README's scenario. */
const CORE_TESTS = [
  'test/sim/base/',
  'test/sim/contract/',
  'test/sim/engine/',
  'test/sim/faults/',
  'test/sim/observers/',
  'test/sim/simulation/',
  'test/sim/random/',
  'test/sim/recording/',
  'test/protocols/',
  'test/player/',
  'test/tui/',
  'test/cli/replay/',
  'test/e2e/scenarios/chord-churn.',
];

/** The filters to add to these arguments of Vitest: none if they name a file, a title or a mode. */
export function chooseTests(args: readonly string[]): readonly string[] {
  const { filter, options } = parseCLI(['vitest', ...args], { allowUnknownOptions: true });
  return filter.length > 0 || options.testNamePattern || options.changed || options.mode ? [] : CORE_TESTS;
}
