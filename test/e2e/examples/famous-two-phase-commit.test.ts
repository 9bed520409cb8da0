// The tests of the example run here.
import { variations } from '../../../docs/examples/famous/two-phase-commit/two-phase-commit.test.ts';
import { twoPhaseCommit } from '../../../docs/examples/famous/two-phase-commit/two-phase-commit.ts';
import { testEntry } from './famous-entry.ts';

testEntry('two-phase-commit', twoPhaseCommit, variations, 'has kept its account locked');
