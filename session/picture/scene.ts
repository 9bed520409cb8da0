/** Builds the current scene: the system's own scene, plus what is the same for all systems. */

import { isUnjudged, NOT_JUDGED } from '../../sim/contract/no-judge.ts';
import type {
  Address,
  Arrow,
  OperationRecord,
  ProcessView,
  RichText,
  Scene,
  SceneFocus,
  SceneNode,
  SceneTone,
  Simulation,
  World,
} from '../../sim/index.ts';
import { drawRepair, headRepair } from '../steps/draw.ts';
import type { RepairStep } from '../steps/step.ts';
import { selectCurrentArrows, type TracedMessage, toArrows } from '../view/request-trace.ts';
import type { Texts } from '../view/texts.ts';
import { buildDefaultScene, type LastStep } from './default-scene.ts';
import { clipText, plainText, toneOf } from './legend.ts';
import { describeSample, limitLinks, limitNodes, sampleProcesses } from './sample.ts';
import {
  completeBoxes,
  completeGrid,
  completeMessages,
  findTimeLeft,
  listCuts,
  type ShownBox,
  type ShownCut,
  type ShownGrid,
  type ShownMessage,
} from './scene-parts.ts';
import { completeSteps, listSteps, type ShownStep } from './steps.ts';

export type { ShownCut, ShownGrid, ShownGridRow, ShownMessage } from './scene-parts.ts';

export interface ShownNode extends SceneNode {
  readonly shape: NonNullable<SceneNode['shape']>;
  readonly state: NonNullable<SceneNode['state']>;
  readonly word: string;
  readonly label: string;
  readonly tone: SceneTone;
  /**
   * The priority of its label. 3: selected or explained; 2: on the route of the followed request;
   * 1: not in its normal state; 0: only if there is space.
   */
  readonly weight: number;
  /** Its minimum radius, if a UI writes inside it. */
  readonly least?: number;
  /** The share of its time that its `timer` has left, if that runs. */
  readonly timeLeft?: number | undefined;
  /** `paused` or `crashed`, to be written before its note. */
  readonly status?: string;
}

export interface ShownScene extends Scene {
  readonly marks: readonly ShownNode[];
  readonly arrows: readonly Arrow[];
  readonly steps?: readonly ShownStep[] | undefined;
  /** Undefined if the dashboard does not draw the scene with boxes. */
  readonly boxes?: readonly ShownBox[] | undefined;
  readonly grid?: ShownGrid | undefined;
  readonly messages?: readonly ShownMessage[];
  readonly cuts?: readonly ShownCut[];
  /** Empty before the first operation. */
  readonly now: RichText;
  /** The parts of `now`, if it is the default sentence about an operation with a result. */
  readonly nowParts?: ResultSentence | undefined;
  readonly detail: RichText;
  /** Whether `detail` is the route of the arrows, and not the system's own text. */
  readonly hasRoute?: boolean;
  /** A request is held or something is explained, so all else is faded. */
  readonly stepsBack: boolean;
  /** The steps are those of a repair, and not the messages of a request. */
  readonly showsChanges?: boolean;
  /** Only some of the nodes are drawn. The first of the facts says how many. */
  readonly isSample?: boolean;
  /** For a graph: the run plays or seeks, so the layout continues that of the last frame. */
  readonly isMoving?: boolean | undefined;
}

export interface SceneOptions
  extends Pick<SceneFocus, 'selected' | 'followed' | 'isHeld' | 'answers' | 'hasOldLayout'> {
  readonly trace: readonly TracedMessage[];
  /** The text about a property that the latest event violated; or empty. */
  readonly violation: RichText;
  /** The processes in an open explanation; null without one. */
  readonly explained: readonly Address[] | null;
  /** Processes that stopped are shown for this long. */
  readonly recentUs: number;
  /** Arrows go when their request is quiet for longer, unless it is held or explained. */
  readonly arrowsForUs?: number;
  readonly lastStep?: LastStep | undefined;
  readonly isMoving?: boolean;
  /** The step that is shown in place of a request. */
  readonly repairStep?: RepairStep | undefined;
}

const MAX_NODES_WITH_STATUS_NOTE = 12;
/** In a network of up to this many processes, a crashed one stays in the picture. */
const MAX_NODES_KEEPING_CRASHED = 40;

export function buildScene(simulation: Simulation, options: SceneOptions, texts: Texts): ShownScene {
  const { world, plan, judged } = simulation;
  const { selected, followed, explained, recentUs, repairStep, arrowsForUs = Infinity } = options;
  const isWrong = followed?.judgement != null && plan.system.judge.verdicts[followed.judgement.verdict]?.good !== true;
  const sent = toArrows(options.trace, isWrong, (message) => texts.message(message));
  const steps = listSteps(options.trace, followed, simulation, texts);
  const route = new Set(followed === null ? [] : [followed.issuer, ...sent.flatMap(({ from, to }) => [from, to])]);
  const changes = repairStep && drawRepair(repairStep, simulation, texts);
  for (const { from, to, isSummary } of changes?.steps.slice(-1) ?? []) if (!isSummary) route.add(from).add(to);
  const first = new Set([...(explained ?? []), ...(selected === null ? [] : [selected])]);
  const named = new Set([...first, ...route].filter((address) => address < world.size));
  const isShown = ({ address, status, stoppedAtUs }: ProcessView) =>
    (status === 'down' && world.size <= MAX_NODES_KEEPING_CRASHED) ||
    world.alive(address) ||
    named.has(address) ||
    (stoppedAtUs !== null && world.nowUs - stoppedAtUs < recentUs);
  const shown = listShown(world, isShown);
  // The default scene shows what the last step has changed.
  const stepped = plan.system.scene === undefined && options.lastStep ? [options.lastStep.process] : [];
  const sample = sampleProcesses(world, shown.length, [...named, ...stepped])?.filter(isShown);
  const focus = {
    ...options,
    selected: named.has(selected ?? -1) ? selected : null,
    arrows: sent,
    steps,
    named,
    shown,
    sample,
  };
  const whole = plan.system.scene?.(world, judged, focus) ?? buildDefaultScene(simulation, focus, options, texts);
  const limited = sample === undefined ? whole : limitNodes(whole, sample, named);
  // The sentence of a graph says how far something has spread.
  const progress = limited.form === 'graph' ? limited.now : undefined;
  // A graph that has no list of steps gets none for a change: the list would move its nodes.
  const listed = limited.form === 'graph' && limited.steps === undefined ? undefined : changes?.steps;
  const scene = repairStep
    ? { ...limited, ...changes, steps: listed, detail: headRepair(repairStep.repair, simulation, progress) }
    : limited;
  const sentence = followed === null || scene.now !== undefined ? null : describeOperation(followed, isWrong, texts);
  const {
    arrows: allArrows = sent,
    now = sentence?.text ?? options.violation,
    detail = scene.route ?? describeRoute(allArrows, texts),
  } = scene;
  const stepsBack = explained !== null || options.isHeld;
  // A graph keeps its nodes and its arrows: the shape and the reach of a flood are the result.
  const isGraph = scene.form === 'graph';
  const arrows = stepsBack || isGraph ? allArrows : selectCurrentArrows(allArrows, world.nowUs, arrowsForUs);
  // The issuer is highlighted only while the sentence explains that colour.
  const isInSentence = now.some((words) => typeof words !== 'string' && words[1] === 'followed');
  const issuer = isInSentence ? (followed?.issuer ?? changes?.steps.at(-1)?.from) : undefined;
  const active = new Set([issuer, ...arrows.flatMap(({ from, to }) => [from, to])]);
  const boxes = completeBoxes(scene, simulation);
  const hasPlace = new Set([
    ...(scene.grid?.rows.map(({ process }) => process) ?? []),
    ...(boxes?.flatMap(({ process, parts = [] }) => [process, ...parts]) ?? []),
  ]);
  const saysStatus = scene.marks.length <= MAX_NODES_WITH_STATUS_NOTE && !['ring', 'matrix'].includes(scene.form);
  const nodes = scene.marks.flatMap((given): ShownNode[] => {
    const { process: address = -1, isNamed = false } = given;
    const process = address < 0 ? null : world.process(address);
    const isKept =
      isNamed || hasPlace.has(address) || given.state === 'stale' || (isGraph && given.beside === undefined);
    if (process !== null && !isShown(process) && !isKept) return [];
    const node = withDefaults(given, process);
    // A scene may leave out a label to save room, but the reader of an explanation must find its processes.
    if (process !== null && explained?.includes(address)) node.label ||= process.name;
    node.weight = first.has(address) ? 3 : route.has(address) || isNamed ? 2 : node.state === 'up' ? 0 : 1;
    const isFollowed = address === selected || (route.has(address) && active.has(address) && node.state === 'up');
    node.tone = stepsBack && node.weight < 2 ? 'faded' : isFollowed && !node.highlight ? 'followed' : toneOf(node);
    if (given.timer !== undefined) node.timeLeft = findTimeLeft(given, simulation);
    return [saysStatus && (node.state === 'paused' || node.state === 'stopped') ? addStatus(node) : node];
  });
  // Boxes draw few links, but need all of them to find their clients.
  const drawn = boxes === undefined ? limitLinks(scene, selected) : scene;
  return {
    ...drawn,
    ...(sample && noteSample(drawn, nodes, shown.length)),
    ...(isGraph && { isMoving: options.isMoving }),
    marks: nodes,
    arrows,
    steps: listed ?? completeSteps(scene, steps, allArrows),
    ...(changes && { showsChanges: true }),
    boxes,
    grid: scene.grid && completeGrid(scene.grid, nodes, world),
    messages: completeMessages(scene, world),
    cuts: listCuts(simulation),
    stepsBack,
    now,
    nowParts: sentence?.parts,
    detail,
    hasRoute: scene.detail === undefined && detail.length > 0,
    card: scene.card?.filter(([, words]) => words.length > 0),
  };
}

/** The live processes, and the stopped ones that are accepted. */
function listShown(world: World, isShown: (process: ProcessView) => boolean): readonly ProcessView[] {
  const shown = new Array<ProcessView>(world.size);
  let count = 0;
  for (let address = 0; address < shown.length; address++) {
    const process = world.process(address);
    if (world.alive(address) || isShown(process)) shown[count++] = process;
  }
  shown.length = count;
  return shown;
}

function noteSample({ facts = [] }: Scene, nodes: readonly ShownNode[], total: number) {
  const drawn = nodes.filter(({ process }) => process !== undefined).length;
  return drawn >= total ? {} : { isSample: true, facts: [describeSample(drawn, total, 'nodes'), ...facts] };
}

const STATUS = {
  up: {},
  paused: { state: 'paused', word: 'paused' },
  down: { state: 'stopped', word: 'crashed', queue: 0 },
  gone: { state: 'gone', word: 'has left', queue: 0 },
} as const;

function withDefaults(
  node: SceneNode,
  process: ProcessView | null,
): { -readonly [Key in keyof ShownNode]: ShownNode[Key] } {
  const { name = '', role = '', status = 'up' } = process ?? {};
  const defaults = { shape: 'dot', state: 'up', word: role, label: name, tone: 'plain', weight: 0 } as const;
  // For a thousand nodes in each frame, this is much faster than spreading.
  return Object.assign(defaults, node, node.state === 'stale' ? null : STATUS[status]);
}

/** A symbol alone is easily missed, so a small system also says it in a word. */
function addStatus(node: ShownNode): ShownNode {
  const { word, note = '', lines = [] } = node;
  return [note, ...lines.map(plainText)].some((text) => text.includes(word)) ? node : { ...node, status: word };
}

/** What stands before and after a result, for a UI that has room only for a shorter result. */
interface ResultSentence {
  readonly request: RichText;
  readonly verdict: RichText;
  readonly isClipped: boolean;
}

const MAX_RESULT_LENGTH = 48;

function describeOperation(
  followed: OperationRecord,
  isWrong: boolean,
  texts: Texts,
): { text: RichText; parts?: ResultSentence } {
  const { issuer, operation, outcome, judgement } = followed;
  const asked: RichText = [[texts.name(issuer), 'followed'], `: ${texts.operation(operation)}`];
  if (judgement === null) return { text: asked };
  if (outcome === null) return { text: [...asked, ' → no response (the process stopped)'] };
  const request = [...asked, ' → '];
  const result = texts.outcome(outcome);
  const verdict: RichText = isUnjudged(texts.system, judgement.verdict)
    ? [[`(${NOT_JUDGED})`, 'quiet']]
    : [[`(${judgement.verdict})`, isWrong ? 'wrong' : 'right']];
  return {
    text: [...request, ...clipText([result], MAX_RESULT_LENGTH), ' ', ...verdict],
    parts: { request, verdict, isClipped: result.length > MAX_RESULT_LENGTH },
  };
}

/**
 * `ana → agent, gateway ×2; gateway → node`: ana sent a request to the agent and two to the
 * gateway, which sent one to a node.
 */
function describeRoute(arrows: readonly Arrow[], texts: Texts): RichText {
  const parts: { readonly from: Address; readonly text: string; readonly isBad: boolean; times: number }[] = [];
  // The indexes of the parts of the latest sender, by their texts.
  const latest = new Map<string, number>();
  for (const { from, to, fate, isWrong } of arrows) {
    const text = texts.name(to) + { sent: ' …', lost: ' (lost)', arrived: isWrong ? ' ✗' : '' }[fate];
    if (parts.at(-1)?.from !== from) latest.clear();
    const same = parts[latest.get(text) ?? parts.length];
    if (same === undefined)
      latest.set(text, parts.push({ from, text, isBad: isWrong || fate === 'lost', times: 1 }) - 1);
    else same.times++;
  }
  return parts.flatMap(
    ({ from, text, isBad, times }, index): RichText => [
      parts[index - 1]?.from === from ? ', ' : `${index > 0 ? '; ' : ''}${texts.name(from)} → `,
      [times > 1 ? `${text} ×${times}` : text, isBad ? 'wrong' : 'followed'],
    ],
  );
}
