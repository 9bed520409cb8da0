import { expect, test } from 'vitest';
import { formatSteps } from '../../../../sim/tools/why/trace-text.ts';
import { explained, planIn, questionIn } from '../../../support/sim/why.ts';

test('a stale result comes from the registration of its holder, and not from searches for other files', async () => {
  const plan = planIn('scenarios/superpeer-stale.yaml');
  const trace = formatSteps(explained(plan, await questionIn(plan)).steps).join('\n');
  const [, file, holder] = /responds to its client: (\S+) at (\S+)/.exec(trace);
  expect(trace).toContain(`register ${holder} with`);
  expect(new Set(trace.match(/search file-\d+/g))).toEqual(new Set([`search ${file}`]));
});
