/** Which callouts of a ring get a label first, and in which tone. Both UIs use this. */
import type { SceneCallout } from '../../sim/contract/callout.ts';
import type { SceneTone } from '../../sim/index.ts';
import { COPY } from './file-table.ts';
import type { ShownNode, ShownScene } from './shown-scene.ts';
import { INVOLVED, NOTABLE } from './weight.ts';

export const CALLOUT_TONES = {
  route: 'followed',
  misled: 'wrong',
  missed: 'sought',
  wrong: 'wrong',
  crashed: 'wrong',
  fixed: 'right',
  paused: 'wrong',
  apart: 'wrong',
  joined: 'plain',
  left: 'plain',
} as const;

const CHANGES = ['fixed', 'paused', 'apart', 'joined', 'left'] as const;
/** More labels would hide each other on a ring that is drawn to scale. */
const MAX_TO_SCALE = 10;

/** The picture is about one held, explained or wrong request, so all that is unrelated to it recedes. */
export function isFocused({ stepsBack, callouts = [], steps = [] }: ShownScene): boolean {
  return stepsBack || callouts.some(({ kind }) => kind === 'misled') || steps.some(({ isWrong }) => isWrong);
}

/**
 * The callouts outside the followed request, the most important first. In both lists, the kinds
 * take turns. The order of addresses is stable, and spreads a selection around the whole ring.
 */
export function rankCallouts(scene: ShownScene): Record<'damage' | 'changes', readonly SceneCallout[]> {
  const byKind = Map.groupBy(scene.callouts ?? [], ({ kind }) => kind);
  const interleave = (kinds: readonly SceneCallout['kind'][]) =>
    kinds
      .flatMap((kind) => [...(byKind.get(kind) ?? []).toSorted((a, b) => a.process - b.process).entries()])
      .sort(([a], [b]) => a - b)
      .map(([, callout]) => callout);
  return { damage: interleave(['wrong', 'crashed']), changes: isFocused(scene) ? [] : interleave(CHANGES) };
}

/** What a peer holds: `■v2` for its copy of the followed file, or else `◇7` for keys that are not drawn. */
export function formatHolding({ copy, keyCount }: ShownNode): string {
  if (copy !== undefined) return COPY + (copy.version ?? '');
  return keyCount === undefined ? '' : `◇${keyCount}`;
}

/** For a ring that is drawn to scale: after each name, the shortest words of its callout, and what it holds. */
export function addCallouts(scene: ShownScene, translate = (text: string) => text): readonly ShownNode[] {
  if (scene.callouts === undefined) return scene.marks;
  const { damage, changes } = rankCallouts(scene);
  const chosen = new Map([...damage, ...changes].slice(0, MAX_TO_SCALE).map((each) => [each.process, each]));
  const results = scene.callouts.filter(({ kind }) => kind === 'misled' || kind === 'missed');
  return scene.marks.map((given) => {
    // The two peers of a wrong result have their labels, also if the request has never reached the true owner.
    const result = given.callout === undefined ? results.find(({ process }) => process === given.process) : undefined;
    const node = result === undefined ? given : bringForward(given, CALLOUT_TONES[result.kind]);
    if (node.tone === 'faded') return node;
    const { kind, pointsTo, words = [] } = result ?? chosen.get(node.process ?? -1) ?? {};
    const keys = ` ${formatHolding(node)}`.trimEnd();
    if (kind === undefined) return keys === '' ? node : { ...node, callout: [keys, chooseHoldingTone(node)] };
    const tone = CALLOUT_TONES[kind];
    const pointer = pointsTo === undefined ? '' : `→${pointsTo}`;
    const callout = [`${pointer} ${translate(words.at(-1) ?? '')}${keys}`, tone] as const;
    return node.weight >= INVOLVED ? { ...node, callout } : { ...node, callout, tone, note: '', weight: NOTABLE };
  });
}

function bringForward(node: ShownNode, tone: SceneTone): ShownNode {
  return { ...node, tone, weight: Math.max(node.weight, INVOLVED) };
}

function chooseHoldingTone({ copy }: ShownNode): SceneTone {
  if (copy === undefined) return 'quiet';
  return copy.isStale ? 'wrong' : 'sought';
}

/** For a picture with little room. A symbol shows a crash, but the line to a close neighbour is too short to see. */
export const keepPointers = ({ callouts }: ShownScene) => callouts?.filter(({ pointsTo }) => pointsTo !== undefined);
