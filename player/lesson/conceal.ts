/** Removes from the view what would give away the answer to a lesson's question. */
import type { Address, OperationRecord, SceneTable, Simulation } from '../../sim/index.ts';
import type { HiddenPart } from '../../sim/recording/recording.ts';
import { toneOf } from '../scene/legend.ts';
import { completeBoxes, completeGrid, completeMessages } from '../scene/scene-parts.ts';
import { withLessonTable } from '../scene/scene-tables.ts';
import type { ShownNode, ShownScene } from '../scene/shown-scene.ts';
import { CHOSEN, INVOLVED, ORDINARY } from '../scene/weight.ts';
import type { ViewModel } from '../view-model/view-model.ts';
import { plainText } from '../wording/rich-text.ts';
import type { Texts } from '../wording/texts.ts';
import { findViewer, hiddenParts, type LessonProgress, stopBeingAnswered } from './progress.ts';

/** @param viewer the process from whose point of view the stop is shown. */
export function concealAnswer(
  view: ViewModel,
  hidden: readonly HiddenPart[],
  simulation: Simulation,
  viewer: Address | null,
): ViewModel {
  if (hidden.length === 0) return view;
  let { scene } = view;
  if (scene.tables !== undefined)
    scene = { ...scene, tableNote: [], tables: scene.tables.map((table) => concealTable(table, hidden)) };
  if (hidden.includes('links')) scene = { ...scene, links: [] };
  if (hidden.includes('owner')) scene = { ...scene, marks: scene.marks.map(withoutOwner) };
  if (hidden.includes('way')) scene = withoutRoute(scene, view.followed);
  if (hidden.includes('unknown') && viewer !== null) scene = sceneSeenBy(viewer, simulation) ?? scene;
  const messages = hidden.includes('way') || hidden.includes('unknown') ? { flights: [], losses: [] } : {};
  return { ...view, ...messages, scene, sentence: plainText(scene.now) };
}

/**
 * Words such as "owns it" or "fixed" would answer a question. So the ring of a lesson says only what
 * its symbols and visible links say too, and an owner or a hidden hop looks like any other peer.
 */
export function concealCallouts(scene: ShownScene): ShownScene {
  const { callouts, links = [], isToScale } = scene;
  if (callouts === undefined) return scene;
  const visible = callouts.filter(({ kind, process }) =>
    kind === 'wrong'
      ? links.some((link) => link.kind === 'wrong' && link.from === process)
      : ['crashed', 'paused', 'apart'].includes(kind),
  );
  const marks = scene.marks.map((node) => {
    const standsOut = !isToScale && node.weight === INVOLVED && node.process !== undefined && node.tone !== 'followed';
    return { ...node, keyCount: undefined, weight: standsOut ? ORDINARY : node.weight };
  });
  return {
    ...scene,
    marks,
    callouts: isToScale ? [] : visible.map((each) => ({ ...each, words: each.words.slice(-1) })),
  };
}

/**
 * A table has no marks during a question. Its entries are links, so they are hidden with those:
 * only the entry that the request asks for, if there is one.
 */
function concealTable(table: SceneTable, hidden: readonly HiddenPart[]): SceneTable {
  const hidesAll = hidden.includes('links') && !table.rows.some(({ isSought }) => isSought);
  const hidesSought = hidden.includes('links') || hidden.includes('owner');
  const rows = table.rows.map(({ cells, isSought }) => ({
    cells: hidesAll || (hidesSought && isSought) ? cells.with(-1, '?') : cells,
  }));
  return { ...table, rows };
}

/**
 * A ring shows the owner of a key only if the key `isNamed`. The key's label stays, because that
 * depends on its weight.
 */
function withoutOwner(node: ShownNode): ShownNode {
  return node.process === undefined ? { ...node, isNamed: false } : node;
}

/** Of a pending request, only its description and its issuer stay visible. */
function withoutRoute(scene: ShownScene, followed: OperationRecord | null): ShownScene {
  const issuer = followed?.endUs === null ? followed.issuer : null;
  const plain = (node: ShownNode) =>
    node.tone === 'followed' && node.process !== issuer ? { ...node, tone: toneOf(node) } : node;
  return {
    ...scene,
    marks: scene.marks.map(plain),
    arrows: [],
    steps: [],
    messages: [],
    now: issuer === null ? [] : scene.now,
    nowParts: undefined,
    detail: [],
    hasRoute: false,
    bars: [],
  };
}

/** Null if the system has no such scene. */
function sceneSeenBy(viewer: Address, simulation: Simulation): ShownScene | null {
  const { plan, world } = simulation;
  const scene = plan.system.seenBy?.(world, viewer);
  if (scene === undefined) return null;
  const nodes = scene.marks.map((given): ShownNode => {
    const node = { shape: 'dot', state: 'up', word: '', label: '', tone: 'plain', weight: CHOSEN, ...given } as const;
    return { ...node, tone: given.process === viewer ? 'followed' : toneOf(node) };
  });
  const { now = [], detail = [] } = scene;
  const parts = {
    grid: scene.grid && completeGrid(scene.grid, nodes, world),
    messages: completeMessages(scene, world),
    boxes: completeBoxes(scene, simulation),
  };
  return { ...scene, ...parts, marks: nodes, arrows: [], steps: undefined, stepsBack: false, now, detail };
}

/** Hides what would answer the lesson's question, and adds the table of the process that it is about. */
export function adaptToLesson(
  view: ViewModel,
  lesson: LessonProgress,
  simulation: Simulation,
  texts: Texts,
): ViewModel {
  const viewer = findViewer(lesson, simulation.world);
  const shown = concealAnswer(view, hiddenParts(lesson), simulation, viewer);
  // A trip hides nothing, so the table of the next step would give its answer away.
  const owner = findViewer(lesson, simulation.world, stopBeingAnswered(lesson) ?? lesson.state.stop);
  return {
    ...shown,
    warnings: [],
    scene: withLessonTable(concealCallouts(shown.scene), owner, owner === null ? '' : texts.name(owner)),
  };
}
