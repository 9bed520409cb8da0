import { testTranscripts } from '../support/transcripts.ts';
import { transcriptOf } from './transcript-player.ts';

testTranscripts('test/player/testdata', transcriptOf);
