/** Draws the arrows of the followed request, and places their texts. */
import type { Arrow } from '../../sim/index.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { crossesBox } from './collisions.ts';
import { along, type Curve, distance, subcurve } from './geometry.ts';
import { isBlocked } from './partitions.ts';
import type { PlacedText, SceneLayout } from './scene-layout.ts';

/** With more curves, an arrow has only its number. */
const MAX_CURVES_WITH_WORDS = 12;

/** The positions that the text of an arrow can have, the best first. */
export interface ArrowText {
  readonly curve: Curve;
  /** From the longest text to the shortest. */
  readonly choices: readonly (readonly PlacedText[])[];
}

/** An arrow that is drawn, with what its text depends on. */
interface DrawnArrow {
  readonly arrow: Arrow;
  /** All arrows that share its curve, including itself. */
  readonly same: readonly Arrow[];
  readonly curve: Curve;
  readonly kind: Arrow['fate'] | 'misleading';
  /** The length that its words may use; 0 if it has only its number. */
  readonly length: number;
}

/**
 * Arrows with the same sender and receiver share one curve. Its text has the number of the step, or
 * says how many there were: `publish ×3`.
 * @returns the texts, which are written after the most important labels.
 */
export function drawArrows(arrows: readonly Arrow[], scene: ShownScene, layout: SceneLayout): readonly ArrowText[] {
  const curves = new Set(arrows.map(({ from, to }) => `${from} ${to}`)).size;
  const hasWords = layout.ring === null && curves <= MAX_CURVES_WITH_WORDS;
  return arrows.flatMap((arrow) => {
    const same = arrows.filter(({ from, to }) => from === arrow.from && to === arrow.to);
    const whole = layout.routeBetweenEdges(arrow.from, arrow.to);
    if (whole === null || arrow !== same.at(-1)) return [];
    if (arrow.isResponse === true && arrow.fate === 'arrived') return drawResponse(arrow, whole, layout);
    const kind = same.some(({ isWrong }) => isWrong) ? 'misleading' : arrow.fate;
    const curve = kind === 'lost' ? cutAtLoss(whole, arrow, scene) : whole;
    layout.strokes.push({ curve, kind, ends: [arrow.from, arrow.to] });
    layout.reserve(layout.snap(curve[2]), 0.5);
    // The rows of lanes have no numbers, so a number on the arrow of a member would stand alone.
    if (scene.form === 'lanes' && same.length === 1 && arrow.words.length === 0) return [];
    const length = hasWords ? distance(curve[0], curve[2]) : 0;
    return { curve, choices: listTextChoices({ arrow, same, curve, kind, length }, scene) };
  });
}

/** An arrow that a partition blocks ends before the middle. */
function cutAtLoss(whole: Curve, { from, to }: Arrow, scene: ShownScene): Curve {
  return subcurve(whole, 0, isBlocked(scene, from, to) ? 0.44 : 0.7);
}

function listTextChoices({ arrow, same, curve, kind, length }: DrawnArrow, scene: ShownScene): ArrowText['choices'] {
  const times = new Set(same.filter(({ words }) => words[0] === arrow.words[0]).map(({ step }) => step)).size;
  const label = (words: string) => (times > 1 ? `${words} ×${times}` : `${arrow.step} ${words}`).trim();
  const tone = kind === 'misleading' || kind === 'lost' ? 'wrong' : 'followed';
  const place = (text: string, rise = 0) =>
    [0.55, 0.7, 0.35, 0.2].map((share): PlacedText => {
      const { x, y } = along(curve, share);
      return { words: [[text, tone]], x, y: y - rise, align: 0.5 };
    });
  const canStandBeside = length > 0 && scene.form === 'columns' && scene.axis !== undefined;
  return [
    ...arrow.words.filter((words) => words.length < 0.6 * length).map((words) => place(label(words))),
    ...(canStandBeside ? arrow.words : []).map((words) => [2, -2].flatMap((rise) => place(label(words), rise))),
    place(label('')),
  ];
}

function drawResponse({ from, to, words }: Arrow, curve: Curve, layout: SceneLayout): ArrowText {
  layout.strokes.push({ curve, kind: 'response', ends: [from, to] });
  const placeText = (text: string) =>
    [0.5, 0.35, 0.65].map((share): PlacedText => ({ words: [[text, 'quiet']], ...along(curve, share), align: 0.5 }));
  return { curve, choices: words.filter(({ length }) => length < 0.5 * distance(curve[0], curve[2])).map(placeText) };
}

/** The text stands on its own arrow, if possible where no other line passes. */
export function writeArrowText({ curve: own, choices }: ArrowText, layout: SceneLayout): void {
  const others = layout.strokes.filter(({ curve, kind }) => curve !== own && kind !== 'normal' && kind !== 'route');
  const isClear = (text: PlacedText) => !others.some(({ curve }) => crossesBox(curve, layout.boxOf(text)));
  for (const positions of choices) {
    const fitting = positions.flatMap((text) => layout.fit(text) ?? []);
    if (fitting.length > 0) return void layout.add(fitting.find(isClear) ?? fitting[0]);
  }
}
