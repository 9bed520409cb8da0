import { newsJudges } from './news.ts';
import { testJudges } from './test-judges.ts';

testJudges(newsJudges);
