/** The command `study`. The journals have the runs already, so no thread makes any. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';
import { codeHash } from '../../../../cli/cores/code-hash.ts';
import { loadStudy } from '../../../../extensions/study/cli/load.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { executeTask, PlanCache } from '../../../../extensions/study/run.ts';
import { copiedFolder } from '../../../cli/transcript.ts';
import { FOLDER } from '../../../support/cli/fake-shell.ts';
import { systems } from '../../../support/systems/greeters.ts';
import { compareTranscript, inShell } from '../../support/shell.ts';

const STUDY = `study: Do more greeters answer better?
scenario: greet.yaml
vary: { nodes: [3, 4], beat: { config.beat: [1s, 2s] } }
repeat: 2
measure: [greetings correct, greetings latency p99]
`;
const env = copiedFolder({
  'few.yaml': STUDY,
  'part1/study.yaml': STUDY.replace('greet.yaml', 'scenario.yaml'),
  'part1/scenario.yaml': readFileSync(join(FOLDER, 'greet.yaml'), 'utf8'),
  'empty/study.yaml': STUDY,
  'misspelled.yaml': 'study: Why?\nscenario: greet.yaml\nvery: { nodes: [2, 3] }\n',
  'compared.yaml': `study: Is it as published?
scenario: greet.yaml
source: A paper
published:
  - [greetings correct, within]
  - [10%, 5%]
repeat: 1
`,
});

/** Makes the runs of a study, and deals them out to the journals of these folders. */
async function makeRuns(file: string, folders: readonly string[]): Promise<void> {
  await inShell(
    async (shell) => {
      const { study, sources } = await loadStudy({ file }, shell);
      const plans = new PlanCache(sources[0].text, systems);
      const code = await codeHash(null);
      const lines = new Results(study)
        .missing()
        .map((task) => `${JSON.stringify({ code, ...executeTask(task, plans) })}\n`);
      for (const [index, folder] of folders.entries()) {
        mkdirSync(join(env.INIT_CWD, folder), { recursive: true });
        const ours = lines.filter((_, line) => line % folders.length === index);
        writeFileSync(join(env.INIT_CWD, folder, 'journal.ndjson'), ours.join(''));
      }
      return 0;
    },
    { env },
  );
}

it('study', async () => {
  await makeRuns('few.yaml', ['out/studies/few']);
  await makeRuns('few.yaml', ['part1', 'part2', 'part3']);
  await makeRuns('compared.yaml', ['compared']);
  await compareTranscript(
    `${import.meta.dirname}/testdata/study.txt`,
    { env },
    { CODE: await codeHash(null), NODE: process.versions.node },
  );
});
