import { indices } from '../../sim/base/collections.ts';
import { testOddRuns } from './support/odd-runs.ts';

testOddRuns(indices(250).slice(10), './odd-runs.long.txt');
