import { it } from 'vitest';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const env = copiedFolder();

it('shrink', () => compareTranscript(`${import.meta.dirname}/testdata/shrink.txt`, { env }));
