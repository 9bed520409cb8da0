import { supernode } from '../../../../protocols/supernode/index.ts';
import type { SupernodeWorld } from '../../../../protocols/supernode/judge/ground-truth.ts';
import type { SupernodeState } from '../../../../protocols/supernode/state.ts';
import type { SupernodeOperation, SupernodeOutcome, SupernodeTypes } from '../../../../protocols/supernode/types.ts';
import { momentOf, recordOf } from '../../../support/protocols/scenarios.ts';
import { sought } from '../runs.ts';

/** The supernodes are 0 and 1. */
export const [ZOE, EVA, ANA] = [2, 3, 4];

export function moment(us: number, script = '', more = '') {
  const participants = 'participants: { zoe: { files: [a] }, eva: { files: [b] }, ana: { files: [c] } }';
  const now = momentOf(supernode, `duration: 1m, ${more} ${participants}, script: [${script}]`, us);
  const { world, judged } = now;
  const rate = (issuer: number, operation: SupernodeOperation, outcome: SupernodeOutcome | null, startUs = us) =>
    supernode.judge.verdict(judged, judged, recordOf<SupernodeTypes>(issuer, operation, outcome, startUs), world);
  return { ...now, rate };
}

export const find = (name: string) => ({ kind: 'find', ...sought(name) }) as const;
export const at = (node: string, name: string) => `http://${node}:8000/files/${name}`;
export const found = (node: string, name: string) =>
  ({ kind: 'found', location: at(node, name), via: 'index' }) as const;

/** The same world, in which the first supernode has a broken state. */
export function withCorruptState(
  world: SupernodeWorld,
  change: (state: SupernodeState) => Partial<SupernodeState>,
): SupernodeWorld {
  const state = world.process(0).state as SupernodeState;
  const first = { ...world.process(0), role: 'supernode', state: { ...state, ...change(state) } };
  return Object.create(world, { process: { value: (one: number) => (one === 0 ? first : world.process(one)) } });
}
