/** What every screen shows while a user plays a run and moves in it. `support/transcript.ts` has the steps. */
import { testTranscripts } from '../support/transcripts.ts';
import { transcriptOf } from './support/transcript.ts';

testTranscripts('test/session/transcripts/playing', transcriptOf);
