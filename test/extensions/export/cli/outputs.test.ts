import { expect, test } from 'vitest';
import { testUnwritableOutputs } from '../../../cli/files/unwritable.ts';
import { copiedFolder } from '../../../cli/transcript.ts';
import { fillDiskAfter } from '../../../support/cli/outside.ts';
import { compareTranscript, sim } from '../../support/shell.ts';

test('the files of `export`, and its errors', () =>
  compareTranscript(`${import.meta.dirname}/testdata/outputs.txt`, { env: copiedFolder() }));

test('a full disk is told', async () => {
  const env = copiedFolder({ 'few.yaml': 'system: greeters\nnodes: 2\nduration: 10s\n' });
  fillDiskAfter(2);
  const { code, err } = await sim(['export', 'few.yaml', '--shiviz', 'a.txt'], { env });
  expect([code, err]).toEqual([2, expect.stringContaining('a.txt was not written: no space left on the device')]);
});

testUnwritableOutputs(['export --perfetto', 'export --shiviz', 'export --mermaid'], sim);
