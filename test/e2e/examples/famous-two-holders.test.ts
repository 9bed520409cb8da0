import { fencing } from '../../../docs/examples/famous/two-holders/fencing.ts';
// The tests of the example run here.
import { variations } from '../../../docs/examples/famous/two-holders/two-holders.test.ts';
import { testEntry } from './famous-entry.ts';

testEntry('two-holders', fencing, variations, 'had already done that');
