import { lastWriteWins } from '../../../docs/examples/famous/newer-write-loses/last-write-wins.ts';
// The tests of the example run here.
import { variations } from '../../../docs/examples/famous/newer-write-loses/newer-write-loses.test.ts';
import { testEntry } from './famous-entry.ts';

testEntry('newer-write-loses', lastWriteWins, variations, 'was written later and confirmed');
