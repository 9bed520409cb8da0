import { superpeer } from '../../../../protocols/superpeer/index.ts';
import type { SuperpeerOperation, SuperpeerOutcome, SuperpeerTypes } from '../../../../protocols/superpeer/types.ts';
import { momentOf, recordOf } from '../../../support/protocols/scenarios.ts';

/** The superpeers are 0 and 1, and the balancer is 2. */
export const [ZOE, ANA, EVA] = [3, 4, 5];

export function moment(us: number, script = '', config = '', more = '') {
  const participants = `participants: {
    zoe: { files: [z, a], via: superpeer-1 }, ana: { files: [b], via: superpeer-1 }, eva: { files: [c], via: superpeer-2 } }`;
  const scenario = `duration: 2m, ${more} config: { superpeers: 2, phase: together, ${config} }, ${participants}, script: [${script}]`;
  const now = momentOf(superpeer, scenario, us);
  const { world, judged } = now;
  const rate = (operation: SuperpeerOperation, outcome: SuperpeerOutcome | null, startUs = us, atStart = judged) =>
    superpeer.judge.verdict(judged, atStart, recordOf<SuperpeerTypes>(ZOE, operation, outcome, startUs), world);
  const check = (name: string) => superpeer.properties[name].check(world, judged);
  return { ...now, rate, check };
}

export const RESTART = '{ at: 1s, crash: { nodes: superpeer-1, restart: after 1ms } }';
/** The peers notice nothing for a long time. */
export const ASLEEP = '{ at: 500ms, pause: [zoe, ana] }';
