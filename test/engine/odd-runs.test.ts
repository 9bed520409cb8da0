import { indices } from '../../sim/base/collections.ts';
import { testOddRuns } from './support/odd-runs.ts';

testOddRuns(indices(10), './odd-runs.txt');
