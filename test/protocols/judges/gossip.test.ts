import { gossipJudges } from './gossip.ts';
import { testJudges } from './test-judges.ts';

testJudges(gossipJudges);
