/** What commands show on a terminal: colours, and their progress. The clock goes on by 60 ms at each look. */
import { it } from 'vitest';
import { compareTranscript, copiedFolder } from './transcript.ts';

const terminal = { isTerminal: true, columns: 100, tickMs: 60 };

it('in colours, with progress', () =>
  compareTranscript(`${import.meta.dirname}/testdata/terminal.txt`, { env: copiedFolder(), ...terminal }));
