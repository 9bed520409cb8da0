import { it } from 'vitest';
import { compareTranscript } from '../transcript.ts';

it('why', () => compareTranscript(`${import.meta.dirname}/testdata/why.txt`));
