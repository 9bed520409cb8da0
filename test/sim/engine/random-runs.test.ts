import { indices } from '../../../sim/base/collections.ts';
import { testOddRuns } from './random-runs.ts';

testOddRuns(indices(10), './testdata/random-runs.txt');
