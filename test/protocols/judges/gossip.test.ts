import { eachNth } from '../../support/long.ts';
import { gossipJudges } from './gossip.ts';
import { testJudges } from './test-judges.ts';

testJudges(gossipJudges, (rows) => eachNth(3, rows));
