/** What every screen shows when a user changes a run. `support/transcript.ts` has the steps. */
import { testTranscripts } from '../support/transcripts.ts';
import { transcriptOf } from './support/transcript.ts';

testTranscripts('test/session/transcripts/branches', transcriptOf);
