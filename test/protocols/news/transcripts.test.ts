import { testMachineTranscripts } from '../../support/protocols/transcripts.ts';
import { fixture } from './machines.ts';

testMachineTranscripts(import.meta.dirname, fixture);
