import { superpeerJudges } from './superpeer.ts';
import { testJudges } from './test-judges.ts';

testJudges(superpeerJudges);
