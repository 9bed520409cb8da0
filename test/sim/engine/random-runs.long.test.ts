import { indices } from '../../../sim/base/collections.ts';
import { testOddRuns } from './random-runs.ts';

testOddRuns(indices(250).slice(10), './testdata/random-runs.long.txt');
