// The tests of the example run here.
import { variations } from '../../../docs/examples/famous/paid-twice/paid-twice.test.ts';
import { payments } from '../../../docs/examples/famous/paid-twice/payments.ts';
import { testEntry } from './famous-entry.ts';

testEntry('paid-twice', payments, variations, 'booked order');
