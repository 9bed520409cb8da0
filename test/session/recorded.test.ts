/** What every screen shows when a user records a run, plays it, or goes through a lesson. `support/transcript.ts` has the steps. */
import { testTranscripts } from '../support/transcripts.ts';
import { transcriptOf } from './support/transcript.ts';

testTranscripts('test/session/transcripts/recordings', transcriptOf);
