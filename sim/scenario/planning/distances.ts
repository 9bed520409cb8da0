import { parseDelays } from '../../files/delays.ts';
import type { NetworkSettings } from '../language/network.ts';
import type { MatrixPlan, NetworkPlan, PlanePlan } from '../plan.ts';
import { parseSelectorTerm } from '../units.ts';
import type { ScenarioDraft } from './draft.ts';

export function distancesPlan(network: NetworkSettings, draft: ScenarioDraft): NetworkPlan['distances'] {
  const { plane, matrix, regions, rounds } = network;
  const path = ['network', matrix === undefined ? 'plane' : 'matrix'];
  if (plane === undefined && matrix === undefined) return null;
  if (plane !== undefined && matrix !== undefined) draft.contradiction(path, '`plane` or `matrix`, not both');
  if (regions !== undefined) draft.contradiction(path, 'either this or `regions`, not both');
  if (rounds !== undefined) draft.contradiction(path, 'no distances together with `rounds`: messages take no time');
  if (matrix !== undefined) return matrixPlan(matrix, draft);
  return plane === undefined ? null : planePlan(plane, draft);
}

function planePlan({ side, at }: NonNullable<NetworkSettings['plane']>, draft: ScenarioDraft): PlanePlan {
  const places = Object.entries(at).flatMap(([name, point]) => {
    const term = parseSelectorTerm(name);
    if (term?.kind === 'name' || term?.kind === 'range') return [{ who: [term], point }];
    draft.problems.key(['network', 'plane', 'at', name], `"${name}"`, 'the name of a process, a host or a role');
    return [];
  });
  return { kind: 'plane', sideUs: side, at: places };
}

/** Light needs 5 us for a kilometre of fibre. */
const UNITS_US = { us: 1, ms: 1_000, s: 1_000_000, km: 5 };

const MAX_DELAY_US = 3_600_000_000;

/**
 * Studies and hunts make many plans with the same matrix, and a large one takes a second to read.
 */
let last: { readonly text: string; readonly unitUs: number; readonly plan: MatrixPlan; readonly form: string } | null =
  null;

function matrixPlan(
  { file, unit, 'round-trip': isRoundTrip }: NonNullable<NetworkSettings['matrix']>,
  draft: ScenarioDraft,
): MatrixPlan | null {
  const path = ['network', 'matrix', 'file'];
  const text = draft.content(path, file);
  if (text === null) return null;
  const unitUs = UNITS_US[unit] / (isRoundTrip ? 2 : 1);
  if (last?.text !== text || last.unitUs !== unitUs) {
    const delays = parseDelays(file, text, MAX_DELAY_US / unitUs);
    if ('found' in delays) {
      draft.problems.value(path, `${delays.found} of ${file}`, delays.expected);
      return null;
    }
    const { size, values, form } = delays;
    const delaysUs = Uint32Array.from(values, (value) => Math.round(value * unitUs));
    last = { text, unitUs, plan: { kind: 'matrix', size, delaysUs }, form };
  }
  draft.files.push({ file, form: last.form });
  return last.plan;
}
