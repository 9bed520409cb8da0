/** The first of three supernodes, step by step, with all its effects. Its nodes are 3 and 4. */

import { supernode } from '../../../protocols/supernode/index.ts';
import { describe } from '../../../protocols/supernode/show/describe.ts';
import { supernode as machine } from '../../../protocols/supernode/supernode.ts';
import type { SupernodeRole } from '../../../protocols/supernode/types.ts';
import { planOf, type Traits } from '../../../sim/index.ts';
import { Dialogue } from '../../support/protocols/dialogue.ts';
import { idFor, type Variant } from '../../support/protocols/supernode/harness.ts';

const SETTINGS = { supernodes: 3, catalogue: 5, healthEvery: '4s', healthTimeout: '600ms', searchTimeout: '300ms' };

export function starting(variant: Variant, settings = {}, traits: Traits = {}) {
  const { config } = planOf(supernode, { variant, traits, settings: { ...SETTINGS, ...settings } });
  const boot = { role: 'supernode', name: 's0' } as const;
  return new Dialogue<SupernodeRole>({
    machine,
    config,
    self: 0,
    boot,
    fieldsOf: (state) => describe.state?.(state, String),
  });
}

export const locationAt = (node: number, name: string) => `http://host-${node + 1}:8000/files/${name}`;

export function registration(node: number, names: readonly string[], version: number | null = null) {
  const resources = names.map((name) => ({ key: idFor(name), location: locationAt(node, name) }));
  return { kind: 'register', name: `n${node}`, version, resources } as const;
}

export const withNodes = (variant: Variant, settings = {}, traits: Traits = {}) =>
  starting(variant, settings, traits)
    .asked(3, registration(3, ['a'], 5))
    .asked(4, registration(4, ['a'], 5))
    .given(`${variant}, 3 and 4 have registered a`);
