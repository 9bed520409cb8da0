import { failover } from '../../../docs/examples/famous/two-main-databases/failover.ts';
// The tests of the example run here.
import { variations } from '../../../docs/examples/famous/two-main-databases/two-main-databases.test.ts';
import { testEntry } from './famous-entry.ts';

testEntry('two-main-databases', failover, variations, 'no database has what');
