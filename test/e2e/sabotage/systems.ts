/** The systems of the matrix, as the module that `--systems` names. */
import { hosted } from 'peerscope/hosted';
import { defineSystem } from 'peerscope/protocol';

export { saboteurs } from '../../support/systems/saboteurs.ts';

export const swallowers = defineSystem({
  name: 'swallowers',
  roles: { peer: hosted(new URL('./testdata/swallower.mjs', import.meta.url)) },
  properties: { safe: { description: 'Always true.', check: () => null } },
});
