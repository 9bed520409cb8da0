// The shipped scenarios, and their cross product with the checks that need a run of their own.
// `test/e2e/scenarios/shipped.test.ts` has the checks that need only the report.

import { readdirSync } from 'node:fs';
import { sample } from './long.ts';

/** Paths from the root of the repository. A study is not a scenario. */
export const SHIPPED = readdirSync('scenarios', { recursive: true, encoding: 'utf8' })
  .map((name) => `scenarios/${name.replaceAll('\\', '/')}`)
  .filter((file) => file.endsWith('.yaml') && !file.startsWith('scenarios/studies/'))
  .sort();

const isTemplate = (file: string) => /^scenarios\/(hunt|check)\//.test(file);
const isPaper = (file: string) => file.startsWith('scenarios/papers/');

/** The scenarios that promise something of one run. `hunt` and `check` vary the other ones. */
export const SINGLE_RUNS = SHIPPED.filter((file) => !isTemplate(file));

const CHECKS = ['arrows', 'explanation', 'browser', 'dashboard', 'readability', 'suggested faults'] as const;
type Check = (typeof CHECKS)[number];

const PRODUCTS: readonly { readonly files: readonly string[]; readonly checks: readonly Check[] }[] = [
  { files: SINGLE_RUNS.filter((file) => !isPaper(file)), checks: CHECKS },
  { files: SHIPPED.filter(isPaper), checks: ['arrows', 'explanation', 'browser'] },
  { files: SHIPPED.filter(isTemplate), checks: ['arrows', 'explanation'] },
];

export function scenariosFor(check: Check): readonly string[] {
  return PRODUCTS.flatMap(({ files, checks }) => (checks.includes(check) ? sample(files, check, checks) : []));
}
