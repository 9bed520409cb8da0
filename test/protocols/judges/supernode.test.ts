import { supernodeJudges } from './supernode.ts';
import { testJudges } from './test-judges.ts';

testJudges(supernodeJudges);
