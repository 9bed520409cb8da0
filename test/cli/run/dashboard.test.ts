/** The dashboard as a command, played by a file of keys. */
import { it } from 'vitest';
import { compareTranscript, copiedFolder } from '../transcript.ts';

it('dashboard', () =>
  compareTranscript(`${import.meta.dirname}/testdata/dashboard.txt`, { env: copiedFolder({ keys: 'at 1s\nq\n' }) }));
