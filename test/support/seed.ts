// Random cases are the same in each run of the tests, so that a failure is the change's own. `npm run test:random` draws new
// ones; a failure there names its seed.

import fc from 'fast-check';
import { isRandom } from './long.ts';

if (!isRandom) fc.configureGlobal({ seed: 1 });
