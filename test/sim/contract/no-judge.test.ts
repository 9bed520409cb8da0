/** Without a judge, no text calls an answer correct. Data and expectations keep that verdict. */
import { expect, test } from 'vitest';
import { hasJudge } from '../../../sim/contract/no-judge.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { counters, TWO_REQUESTS } from '../../support/systems/counters.ts';

const env = { INIT_CWD: temporaryFolder() };
writeFiles(env.INIT_CWD, { 'a.yaml': TWO_REQUESTS });
const run = (...args: readonly string[]) => sim(args, { env, systems: new Map([['counters', counters()]]) });

test('a system has a judge if it gives verdicts', () => {
  expect(hasJudge(counters())).toBe(false);
  expect(hasJudge(counters({ judge: { init: () => null } }))).toBe(false);
  expect(hasJudge(counters({ judge: { verdict: () => ({ verdict: 'correct' }) } }))).toBe(true);
});

test.each(['a.yaml', 'a.yaml --details'])('"%s" says "not judged"', async (line) => {
  const { out } = await run(...line.split(' '));
  expect(out).toMatch(/Requests +not judged .*\n +nexts +2 /);
  expect(out).not.toMatch(/correct|✓/);
});

test('JSON and expectations keep the verdict "correct"', async () => {
  const { code, out } = await run('a.yaml', '--json', '--set', 'expect=[nexts correct: 100%, nexts wrong: 0%]');
  const { operations, transcript, expectations } = JSON.parse(out);
  const unjudged = { verdict: 'correct', good: true, judged: false };
  expect(code).toBe(1);
  expect(expectations[0].result).toBe('passed');
  expect(operations[0].verdicts).toMatchObject([{ ...unjudged, count: 2 }]);
  expect(transcript.lines).toMatchObject([unjudged, unjudged]);
  expect(expectations[1]).toMatchObject({ result: 'undecided', brief: 'the system has no judge' });
});
