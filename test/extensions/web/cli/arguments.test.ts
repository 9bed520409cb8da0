import { test } from 'vitest';
import { testUnwritableOutputs } from '../../../cli/files/unwritable.ts';
import { copiedFolder } from '../../../cli/transcript.ts';
import { compareTranscript, sim } from '../../support/shell.ts';

test('`web` and `page` refuse invalid arguments', () => {
  const env = copiedFolder({ 'few.yaml': 'system: greeters\nnodes: 2\nduration: 3s\n' });
  return compareTranscript(`${import.meta.dirname}/testdata/arguments.txt`, { env });
});

testUnwritableOutputs(['run --page', 'page --out'], sim);
