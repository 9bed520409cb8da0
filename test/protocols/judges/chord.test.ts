import { chordJudges } from './chord.ts';
import { testJudges } from './test-judges.ts';

testJudges(chordJudges);
