import { retries } from '../../../docs/examples/famous/retry-storm/retries.ts';
// The tests of the example run here.
import { variations } from '../../../docs/examples/famous/retry-storm/retry-storm.test.ts';
import { testEntry } from './famous-entry.ts';

testEntry('retry-storm', retries, variations, 'but the frontend waits only');
