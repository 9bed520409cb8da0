import { testTranscripts } from '../support/transcripts.ts';
import { transcriptOf } from './transcript-player.ts';

testTranscripts('test/session/testdata', transcriptOf);
