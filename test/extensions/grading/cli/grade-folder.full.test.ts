/** The limits that need a real process. `test/extensions/web/browser/grading/` grades a whole class. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { GradingProcess } from '../../../../extensions/grading/cli/grading-process.ts';
import { systems } from '../../../../protocols/registry.ts';
import { simProcess } from '../../../support/cli/as-process.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { plainDraft, recordDraft, submissionText, toBytes, withScenario } from '../../../support/sim/drafts.ts';
import { linkTo } from '../../support/homework.ts';

const folder = temporaryFolder();
const ring = recordDraft(plainDraft('system: chord\nduration: 1s\nnodes: 3\n'), systems);

test('a file that fills the memory in one step, or whose link is a bomb, does not stop the others', async () => {
  const greedy = withScenario(
    ring,
    'system: chord\nduration: 1s\nnodes: 4000\nconfig: { files: { perPeer: 10000 } }\n',
  );
  writeFiles(join(folder, 'class'), {
    'a.recording': submissionText(greedy, 'Max'),
    'b.txt': linkTo('x'.repeat(80_000_000)),
    'c.recording': submissionText(ring, 'Ana'),
  });
  const { out } = await simProcess(['replay', join(folder, 'class'), '--json'], undefined, '--max-old-space-size=150');
  expect(JSON.parse(out).files).toMatchObject([
    { status: 'failed', remarks: [expect.stringContaining('out of memory')] },
    { status: 'failed', remarks: [expect.stringContaining('expands to more than')] },
    { status: 'graded', student: 'Ana' },
  ]);
});

test('a file that takes too long is stopped', async () => {
  const grading = new GradingProcess({ untrusted: folder, code: null, assignments: null }, 0);
  const row = await grading.grade({ file: 'a', bytes: toBytes(submissionText(ring, 'Ana')) });
  expect(row).toMatchObject({ status: 'failed', text: expect.stringContaining('seconds') });
});
