// The machines for the driver. `#a` is the id of the file `a`, whose content is `content of a`.

import { supernode as system } from '../../../protocols/supernode/index.ts';
import { node } from '../../../protocols/supernode/node.ts';
import { defaultContent } from '../../../protocols/supernode/resources.ts';
import { describe } from '../../../protocols/supernode/show/describe.ts';
import { supernode } from '../../../protocols/supernode/supernode.ts';
import type { SupernodeTypes } from '../../../protocols/supernode/types.ts';
import { planOf } from '../../../sim/index.ts';
import type { Fixture } from '../../support/protocols/driver.ts';
import { configOf, idFor } from './runs.ts';

const IDS = new Map(['own', 'a', 'b', 'c', 'd'].map((name) => [name, idFor(name)]));
const NODE_SETTINGS = {
  requestTimeout: '700ms',
  searchTimeout: '300ms',
  forgottenAfter: '9s',
  retryEvery: '4s',
  locationTries: 1,
};
const SUPERNODE_SETTINGS = {
  supernodes: 3,
  catalogue: 5,
  healthEvery: '4s',
  healthTimeout: '600ms',
  searchTimeout: '300ms',
};
const NODE_BOOT = {
  role: 'node',
  name: 'node-1',
  endpoint: 'host-2:8000',
  files: [{ name: 'own', content: defaultContent('own') }],
  supernodes: [0, 1],
};

const COMMON: Omit<Fixture<SupernodeTypes>, 'configure' | 'roles'> = {
  defaults: { register: { version: null }, search: { except: [] } },
  expand: (text) => text.replaceAll(/#(\w+)/g, (_, name) => `${IDS.get(name)}`),
  abbreviate: (line) => [...IDS].reduce((now, [name, id]) => now.replaceAll(id, `#${name}`), line),
  watch: (state) => ({
    ...(describe.state?.(state, String) as object),
    searches: state.role === 'supernode' ? state.searches.map(({ number }) => number) : [],
  }),
};

/** Node n2 of the demonstration. Its supernodes are n0 and n1; n3 and n4 are nodes on `host-3`. */
export const nodeFixture: Fixture<SupernodeTypes> = {
  ...COMMON,
  configure: ({ variant = 'described', traits, settings }) =>
    configOf(variant as 'described', traits, { ...NODE_SETTINGS, ...settings }),
  roles: { node: { machine: node, self: 2, boot: () => NODE_BOOT } },
};

/** The first of the supernodes n0 to n2. The nodes n3 and n4 are on `host-4` and `host-5`. */
export const supernodeFixture: Fixture<SupernodeTypes> = {
  ...COMMON,
  configure: ({ settings, ...options }) =>
    planOf(system, { ...options, settings: { ...SUPERNODE_SETTINGS, ...settings } }).config,
  roles: { supernode: { machine: supernode, self: 0, boot: () => ({ role: 'supernode', name: 's0' }) } },
};
