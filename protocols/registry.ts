/** The systems that come with Peerscope. */
import type { System } from '../sim/protocol.ts';
import { chord } from './chord/index.ts';
import { gossip } from './gossip/index.ts';
import { news } from './news/index.ts';
import { supernode } from './supernode/index.ts';
import { superpeer } from './superpeer/index.ts';

/** The engine does not know the types of a system. It only passes its values back to it. */
// biome-ignore lint/suspicious/noExplicitAny: see above
const all: readonly System<any, any, any, any>[] = [supernode, chord, superpeer, news, gossip];

export const systems: ReadonlyMap<string, System> = new Map(all.map((system) => [system.name, system]));

/** The systems that a module exports. */
export function systemsIn(module: object): readonly System[] {
  const isSystem = (value: unknown): value is System =>
    typeof value === 'object' && value !== null && 'roles' in value && 'configure' in value;
  return [...new Set(Object.values(module))].filter(isSystem);
}
