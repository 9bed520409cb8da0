/** Takes out of a moment what would give away the answer to a lesson's question. */
import type { Address, OperationRecord, Simulation } from '../../sim/index.ts';
import type { HiddenPart } from '../../sim/recording/recording.ts';
import { plainText, toneOf } from '../picture/legend.ts';
import type { ShownMark, ShownScene } from '../picture/scene.ts';
import type { Moment } from '../view/view-model.ts';

/** @param viewer the process that the stop looks at. */
export function concealed(
  moment: Moment,
  hidden: readonly HiddenPart[],
  simulation: Simulation,
  viewer: Address | null,
): Moment {
  if (hidden.length === 0) return moment;
  let { scene } = moment;
  if (hidden.includes('links')) scene = { ...scene, links: [] };
  if (hidden.includes('owner')) scene = { ...scene, marks: scene.marks.map(withoutOwner) };
  if (hidden.includes('way')) scene = withoutWay(scene, moment.followed);
  if (hidden.includes('unknown') && viewer !== null) scene = seenBy(viewer, simulation) ?? scene;
  const messages = hidden.includes('way') || hidden.includes('unknown') ? { flights: [], losses: [] } : {};
  return { ...moment, ...messages, scene, sentence: plainText(scene.now) };
}

/** A ring shows who keeps a key only if the key is named. It keeps its label, which depends on its weight. */
function withoutOwner(mark: ShownMark): ShownMark {
  return mark.process === undefined ? { ...mark, isNamed: false } : mark;
}

/** An open request keeps its question, and the process that asks. */
function withoutWay(scene: ShownScene, followed: OperationRecord | null): ShownScene {
  const issuer = followed?.endUs === null ? followed.issuer : null;
  const plain = (mark: ShownMark) =>
    mark.tone === 'followed' && mark.process !== issuer ? { ...mark, tone: toneOf(mark) } : mark;
  return {
    ...scene,
    marks: scene.marks.map(plain),
    arrows: [],
    now: issuer === null ? [] : scene.now,
    detail: [],
    bars: [],
  };
}

/** Null if the system has no such scene. */
function seenBy(viewer: Address, { plan, world }: Simulation): ShownScene | null {
  const scene = plan.system.seenBy?.(world, viewer);
  if (scene === undefined) return null;
  const marks = scene.marks.map((given): ShownMark => {
    const mark = { shape: 'dot', state: 'up', word: '', label: '', tone: 'plain', weight: 3, ...given } as const;
    return { ...mark, tone: given.process === viewer ? 'followed' : toneOf(mark) };
  });
  return { ...scene, marks, arrows: [], stepsBack: false, now: scene.now ?? [], detail: scene.detail ?? [] };
}
