import { test } from 'vitest';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
});

test('unusual export', () => compareTranscript(`${import.meta.dirname}/testdata/export.txt`, { env }));
