/** What every UI shows while a user works with a run. `transcript-player.ts` has the steps. */
import { describe } from 'vitest';
import { testTranscripts } from '../support/transcripts.ts';
import { transcriptOf } from './transcript-player.ts';

describe.each(['playing', 'branches', 'why', 'recordings'])('%s', (topic) => {
  testTranscripts(`test/session/testdata/${topic}`, transcriptOf);
});
