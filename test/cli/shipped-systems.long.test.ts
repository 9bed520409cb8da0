/** The commands that explore runs, with the systems that ship. */
import { it } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { root } from '../support/repository.ts';
import { compareTranscript } from './transcript.ts';

it('why, verify, diff, check, run and replay', () =>
  compareTranscript(`${import.meta.dirname}/testdata/shipped-systems.txt`, { systems, env: { INIT_CWD: root } }));
