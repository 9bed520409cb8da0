/** The bugs that earlier versions had in the configuration. Only runs of those versions use them. */

import type { ConfigureSetup } from '../../../sim/protocol.ts';
import { before } from '../../common/versioned.ts';
import type { ChordTraits } from '../setup/variants.ts';

/** In `correct`, a false suspicion was final. */
export const retriesSuspects = before('suspicionsAreRevised', (traits: ChordTraits) => traits.rejoinsWhenIsolated);

/** Files had a size only if the key `network` had a bandwidth. */
export const sendsContents = before(
  'degradeLimitsFiles',
  (isOn: boolean, setup: ConfigureSetup) => isOn && setup.limitsBandwidth === true,
);
