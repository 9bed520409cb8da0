/** What every screen shows when a user asks why. `support/transcript.ts` has the steps. */
import { testTranscripts } from '../support/transcripts.ts';
import { transcriptOf } from './support/transcript.ts';

testTranscripts('test/session/transcripts/why', transcriptOf);
