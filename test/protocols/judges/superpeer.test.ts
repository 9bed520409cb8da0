import { eachNth } from '../../support/long.ts';
import { superpeerJudges } from './superpeer.ts';
import { testJudges } from './test-judges.ts';

testJudges(superpeerJudges, (rows) => eachNth(3, rows));
