import { dnsPlans } from '../../../docs/examples/famous/old-plan-wins/dns-plans.ts';
// The tests of the example run here.
import { variations } from '../../../docs/examples/famous/old-plan-wins/old-plan-wins.test.ts';
import { testEntry } from './famous-entry.ts';

testEntry('old-plan-wins', dnsPlans, variations, 'the name leads nowhere');
