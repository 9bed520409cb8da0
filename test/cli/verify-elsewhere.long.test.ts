/** Runs that `verify` makes again in a real process, and those of a study in a real thread. */

import os from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { codeHash } from '../../cli/cores/code-hash.ts';
import { FreshProcess } from '../../cli/verify/fresh-process.ts';
import { systems } from '../../protocols/registry.ts';
import { digestRun } from '../../sim/compare/run-digest.ts';
import { Results } from '../../sim/study/results.ts';
import { executeTask, PlanCache } from '../../sim/study/run.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { replace, writeFiles } from '../support/cli/outside.ts';
import { planFrom } from '../support/sim/recordings.ts';
import { SCENARIO, studyWith } from '../support/sim/studies.ts';
import { answerTo } from './sessions.ts';

const env = { INIT_CWD: temporaryFolder() };

test('a fresh process keeps to the limits of each request, and says what it cannot run', async () => {
  const fresh = new FreshProcess(null);
  onTestFinished(() => fresh.close());
  const text = 'system: gossip\nnodes: 3\nduration: 30s\n';
  const request = { file: 'a.yaml', text, overrides: [], seed: '4', untilUs: null, atMost: null };
  const plan = planFrom(text, [], '4');
  expect(await fresh.track(request)).toEqual(digestRun(plan));
  expect(await fresh.track({ ...request, untilUs: 9e6 })).toEqual(digestRun(plan, 9e6));
  expect(await fresh.track({ ...request, atMost: 2 })).toEqual(digestRun(plan, Infinity, 2));
  await expect(fresh.track({ ...request, overrides: ['duration=soon'] })).rejects.toThrow(
    'in a fresh process: the scenario is valid in one process and invalid in another',
  );
  const crowded = 'system: chord\nduration: 1s\nfaults: [{ after-event: 30, join: { via: absent } }]\n';
  await expect(fresh.track({ ...request, text: crowded })).rejects.toThrow(/^in a fresh process: \w*Error: .*absent/);
});

test('of several studies the first that differs gives the exit code; older code is only counted', async () => {
  replace(os, 'availableParallelism', () => () => 1);
  const code = await codeHash(null);
  const plans = new PlanCache(SCENARIO, systems);
  const [one, two, three, four] = new Results(studyWith('set: { duration: 1s, nodes: 2 }\nrepeat: 4'))
    .missing()
    .map((task) => ({ code, ...executeTask(task, plans) }));
  const lines = [
    { ...one, values: {} },
    { ...two, code: 'old', fingerprint: 'another' },
    { ...three, code: 'old', fingerprint: 'another' },
    four,
  ];
  writeFiles(env.INIT_CWD, {
    'good/scenario.yaml': SCENARIO,
    'good/journal.ndjson': `${JSON.stringify(four)}\n`,
    'odd/scenario.yaml': SCENARIO,
    'odd/journal.ndjson': lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  });
  expect(await answerTo('verify good odd --sample 4', { env, systems })).toMatchInlineSnapshot(`
    "1 of 1 run made again: no difference.
    DIFFERENT: seed 1, duration=1s, nodes=2, expect=null
    4 of 4 runs made again: 1 difference, apart from 2 runs of older code.
    [exit 3]"
  `);
});
