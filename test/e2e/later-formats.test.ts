/** Each reader refuses a later format by name. `test/compatibility/` has the files without a number. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ping } from '../../docs/examples/ping.ts';
import { readJournals } from '../../extensions/study/cli/journal.ts';
import { loadRun } from '../../extensions/web/browser/worker/load.ts';
import { serve } from '../../lib/live.ts';
import { loadRecording } from '../../loader/read-recording.ts';
import { serializeProgress } from '../../player/lesson/stored-progress.ts';
import { NO_PROGRESS } from '../../sim/recording/lesson/progress.ts';
import { zLiveLog } from '../../sim/recording/live-log.ts';
import { zOutputs } from '../../sim/recording/outputs.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

const folder = temporaryFolder();
const LATER = { format: 99 };

test.each([
  ['a live log', () => zLiveLog.parse(LATER)],
  ['outputs of hosted code', () => zOutputs.parse(LATER)],
  ['a link', () => loadRun(LATER, new Map())],
  ['an HTML file', () => loadRecording(join(folder, 'run.html'), {})],
  ['the journal of a study', () => readJournals([folder], {})],
  ['saved progress', () => serializeProgress(LATER, 'id', NO_PROGRESS)],
  ['saved data', () => serve(ping, { addresses: [1, 2], self: 0, file: join(folder, 'saved.json') })],
])('%s of a later format', async (_, read) => {
  writeFiles(folder, {
    'run.html': '<html><script type="application/json" id="run">{"format":99}</script>',
    'journal.ndjson': '{"format":99}\n',
    'saved.json': '{"peerscope-saved":99}',
  });
  await expect(async () => read()).rejects.toThrow('has format 99');
});
