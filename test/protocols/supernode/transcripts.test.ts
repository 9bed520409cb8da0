import { testMachineTranscripts } from '../../support/protocols/transcripts.ts';
import { nodeFixture, supernodeFixture } from './machines.ts';

testMachineTranscripts(import.meta.dirname, nodeFixture, /^node-/);
testMachineTranscripts(import.meta.dirname, supernodeFixture, /^supernode-/);
