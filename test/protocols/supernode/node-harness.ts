/** A node, step by step, with all its effects. It is process 2, and its supernodes are 0 and 1. */

import { node as machine } from '../../../protocols/supernode/node.ts';
import { defaultContent } from '../../../protocols/supernode/resources.ts';
import { describe } from '../../../protocols/supernode/show/describe.ts';
import type { NodeDisk, NodeRole } from '../../../protocols/supernode/types.ts';
import type { Traits } from '../../../sim/index.ts';
import { Dialogue } from '../../support/protocols/dialogue.ts';
import { configOf, type Variant } from '../../support/protocols/supernode/harness.ts';

const TIMES = { requestTimeout: '700ms', searchTimeout: '300ms', forgottenAfter: '9s', retryEvery: '4s' };
export const fileOf = (name: string) => ({ name, content: defaultContent(name) });
export const REGISTERED = { kind: 'registered' } as const;

export function starting(variant: Variant, traits: Traits = {}, durable: NodeDisk | null = null, supernodes = [0, 1]) {
  return new Dialogue<NodeRole>({
    machine,
    config: configOf(variant, traits, { ...TIMES, locationTries: 1 }),
    self: 2,
    boot: { role: 'node', name: 'node-1', endpoint: 'host-2:8000', files: [fileOf('own')], supernodes },
    durable,
    fieldsOf: (state) => describe.state?.(state, String),
  });
}

export const registered = (variant: Variant, traits: Traits = {}) =>
  starting(variant, traits).hears(0, 'register', REGISTERED).given(`${variant}, registered with 0`);
