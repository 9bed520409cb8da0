/** Builds the current scene: the system's own scene, plus what is the same for all systems. */

import type {
  Address,
  Arrow,
  ProcessView,
  RichText,
  Scene,
  SceneFocus,
  SceneNode,
  SceneTone,
  Simulation,
  World,
} from '../../sim/index.ts';
import { selectCurrentArrows, type TracedMessage, toArrows } from '../step-by-step/request-trace.ts';
import type { RepairStep } from '../step-by-step/step.ts';
import { plainText } from '../wording/rich-text.ts';
import type { Texts } from '../wording/texts.ts';
import { addBeliefs } from './beliefs.ts';
import { describeOperation, describeRoute } from './caption.ts';
import { buildDefaultScene, type LastStep } from './default-scene.ts';
import { toneOf } from './legend.ts';
import { drawRepair, findMovedFile, headRepair } from './repair.ts';
import { describeSample, limitLinks, limitNodes, sampleProcesses } from './sample.ts';
import { completeBoxes, completeGrid, completeLinks, completeMessages, findTimeLeft, listCuts } from './scene-parts.ts';
import type { ShownNode, ShownScene } from './shown-scene.ts';
import { showSides } from './sides.ts';
import { completeSteps, listSteps } from './steps.ts';
import { CHOSEN, INVOLVED, ORDINARY, UNUSUAL } from './weight.ts';

export interface SceneOptions extends Pick<SceneFocus, 'selected' | 'followed' | 'isHeld' | 'answers' | 'showsFiles'> {
  readonly trace: readonly TracedMessage[];
  /** The text about a property that the latest event violated; or empty. */
  readonly violation: RichText;
  /** The processes in an open explanation; null without one. */
  readonly explained: readonly Address[] | null;
  /** Processes that stopped are shown for this long. */
  readonly recentUs: number;
  /** Arrows go when their request is quiet for longer, unless it is held or explained. */
  readonly arrowsForUs?: number;
  /** During a story: the processes that its fault has hit. The system then draws no request. */
  readonly subjects?: readonly Address[] | undefined;
  /** The processes that the close-up of a ring needs, even if they stopped long ago. */
  readonly inCloseUp?: readonly Address[] | undefined;
  readonly lastStep?: LastStep | undefined;
  readonly isMoving?: boolean;
  /** The sides of a partition, their scores and the beliefs of the selected process would answer a lesson's questions. */
  readonly hidesSides?: boolean;
  /** The step that is shown in place of a request. */
  readonly repairStep?: RepairStep | undefined;
}

const MAX_NODES_WITH_STATUS_NOTE = 12;
/** In a network of up to this many processes, a crashed one stays in the picture. */
const MAX_NODES_KEEPING_CRASHED = 40;
/** Of the processes that a fault has hit, so many are in each sample of a large network. */
const MAX_NAMED_SUBJECTS = 3;
/** Recent reactions are searched among this many episodes. */
const MAX_SUBJECTS = 2_000;

export function buildScene(simulation: Simulation, options: SceneOptions, texts: Texts): ShownScene {
  const subject = findSubject(simulation, options, texts);
  const focus = buildFocus(simulation, options, subject);
  const own =
    options.subjects === undefined ? drawSystem(simulation, focus, texts) : drawStory(simulation, focus, texts);
  const repair = showRepair(own, subject, options, simulation);
  const scene = repair === null ? own : { ...own, ...repair };
  const caption = writeCaption(scene, subject, options, texts);
  const arrows = chooseArrows(scene, subject, options, simulation.nowUs);
  const boxes = completeBoxes(scene, simulation);
  const marks = completeNodes({ ...scene, now: caption.now, arrows, boxes }, subject, options, simulation);
  // Boxes draw few links, but need all of them to find their clients.
  const drawn = boxes === undefined ? limitLinks(scene, options.selected) : scene;
  const whole: ShownScene = {
    ...drawn,
    ...caption,
    ...noteSample(drawn, marks, focus),
    isMoving: scene.form === 'graph' ? options.isMoving : undefined,
    marks,
    ...(drawn.links && { links: completeLinks(drawn.links) }),
    arrows,
    steps: repair?.steps ?? completeSteps(scene, subject.steps, scene.arrows ?? subject.arrows),
    boxes,
    grid: scene.grid && completeGrid(scene.grid, marks, simulation.world),
    messages: completeMessages(scene, simulation.world),
    cuts: listCuts(simulation),
    stepsBack: subject.stepsBack,
    // A graph draws no request.
    ...(options.subjects && scene.form !== 'graph' && { isRequestDimmed: true }),
    card: scene.card?.filter(([, words]) => words.length > 0),
  };
  if (options.hidesSides) return whole;
  return addBeliefs(showSides(whole, options.answers, simulation, texts), focus.selected, simulation.world);
}

type Subject = ReturnType<typeof findSubject>;
type Focus = SceneFocus & SceneOptions;

/** What the picture is about: the followed request or repair, and the processes that it must show. */
function findSubject(simulation: Simulation, options: SceneOptions, texts: Texts) {
  const { world, plan } = simulation;
  const { selected, followed, explained, trace, repairStep, recentUs, isHeld } = options;
  const isWrong = followed?.judgement != null && plan.system.judge.verdicts[followed.judgement.verdict]?.good !== true;
  const arrows = toArrows(trace, isWrong, (message) => texts.message(message));
  const steps = listSteps(trace, followed, simulation, texts);
  const changes = repairStep && drawRepair(repairStep, simulation, texts);
  // A request in the background names only its client.
  const route = new Set(followed === null ? [] : [followed.issuer, ...(options.subjects ? [] : listEnds(arrows))]);
  const change = changes?.steps.at(-1);
  if (change !== undefined && !change.isSummary) route.add(change.from).add(change.to);
  const chosen = new Set(explained);
  if (selected !== null) chosen.add(selected);
  const subjects = options.subjects?.slice(0, MAX_NAMED_SUBJECTS) ?? [];
  const { inCloseUp = [] } = options;
  const named = new Set([...chosen, ...route, ...subjects, ...inCloseUp].filter((address) => address < world.size));
  const isShown = ({ address, status, stoppedAtUs }: ProcessView) =>
    (status === 'down' && world.size <= MAX_NODES_KEEPING_CRASHED) ||
    world.alive(address) ||
    named.has(address) ||
    (stoppedAtUs !== null && world.nowUs - stoppedAtUs < recentUs);
  return { isWrong, arrows, steps, changes, route, chosen, named, isShown, stepsBack: explained !== null || isHeld };
}

const listEnds = (arrows: readonly Pick<Arrow, 'from' | 'to'>[]) => arrows.flatMap(({ from, to }) => [from, to]);

function buildFocus(simulation: Simulation, options: SceneOptions, subject: Subject): Focus {
  const { world, plan } = simulation;
  const { arrows, steps, named, isShown } = subject;
  const shown = listShown(world, isShown);
  // The default scene shows what the last step has changed.
  const stepped = plan.system.scene === undefined && options.lastStep ? [options.lastStep.process] : [];
  const sample = sampleProcesses(world, shown.length, [...named, ...stepped])?.filter(isShown);
  const selected = named.has(options.selected ?? -1) ? options.selected : null;
  return {
    ...options,
    selected,
    arrows,
    steps,
    named,
    shown,
    sample,
    recent: findRecent(simulation, options, subject),
    movedFile: options.repairStep && findMovedFile(options.repairStep),
  };
}

function findRecent({ world, reactions }: Simulation, options: SceneOptions, subject: Subject): Focus['recent'] {
  const { recentUs, inCloseUp = [] } = options;
  const sinceUs = world.nowUs - recentUs;
  const recent = reactions.latest.slice(-MAX_SUBJECTS).filter(({ timeUs, note }) => timeUs > sinceUs && !note);
  const inSteps = listEnds(subject.changes?.steps ?? subject.steps).filter((address) => address >= 0);
  return { sinceUs, reacted: new Set(recent.map(({ address }) => address)), inSteps, inCloseUp };
}

function drawSystem(simulation: Simulation, focus: Focus, texts: Texts): Scene {
  const { world, plan, judged } = simulation;
  const whole = plan.system.scene?.(world, judged, focus) ?? buildDefaultScene(simulation, focus, texts);
  return focus.sample === undefined ? whole : limitNodes(whole, focus.sample, focus.named);
}

/** The scene without the request, and with the clients that have left a failed server for another. */
function drawStory(simulation: Simulation, focus: Focus, texts: Texts): Scene {
  const { subjects = [], recent } = focus;
  const withoutRequest = { followed: null, arrows: [], steps: [], recent: recent && { ...recent, inSteps: [] } };
  const own = drawSystem(simulation, { ...focus, ...withoutRequest }, texts);
  // Sets, such as quorums, are those of a request.
  if (own.sets?.length && focus.followed !== null) return drawSystem(simulation, focus, texts);
  // A graph has arrows and steps of its own. Any other scene gets those of the request, in the system's words.
  const isWhole = own.form === 'graph' || focus.followed === null;
  const scene = isWhole ? own : addRequest(own, drawSystem(simulation, { ...focus, showsFiles: false }, texts));
  const isHitServer = ({ process = -1, shape = 'dot' }: SceneNode) => shape !== 'dot' && subjects.includes(process);
  if (scene.indexes === undefined || !scene.marks.some(isHitServer)) return scene;
  const hasMoved = ({ process = -1, shape, state }: SceneNode) => !shape && !state && recent?.reacted.has(process);
  const moved = { highlight: 'right', symbol: '✓', word: 'moved here', note: 'moved', isNamed: true } as const;
  return { ...scene, marks: scene.marks.map((node) => (hasMoved(node) ? { ...node, ...moved } : node)) };
}

function addRequest({ arrows: _arrows, steps: _steps, ...scene }: Scene, { arrows, steps, route, bars }: Scene): Scene {
  return {
    ...scene,
    ...(arrows && { arrows }),
    ...(steps && { steps }),
    ...(route && { route }),
    ...(bars && { bars }),
  };
}

/** The parts of the scene that a repair replaces; null while a request is followed. */
function showRepair(scene: Scene, { changes }: Subject, { repairStep }: SceneOptions, simulation: Simulation) {
  if (repairStep === undefined || changes === undefined) return null;
  const isGraph = scene.form === 'graph';
  // A graph that has no list of steps gets none for a change: the list would move its nodes.
  const steps = isGraph && scene.steps === undefined ? undefined : changes.steps;
  // The sentence of a graph says how far something has spread.
  const detail = headRepair(repairStep.repair, simulation, isGraph ? scene.now : undefined);
  return { ...changes, steps, detail, showsChanges: true };
}

function writeCaption(scene: Scene, { isWrong, arrows }: Subject, options: SceneOptions, texts: Texts) {
  const { followed, violation, subjects } = options;
  const sentence =
    followed === null || subjects !== undefined || scene.now !== undefined
      ? null
      : describeOperation(followed, isWrong, texts);
  const now = scene.now ?? sentence?.text ?? violation;
  const detail = scene.detail ?? scene.route ?? describeRoute(scene.arrows ?? arrows, texts);
  return { now, nowParts: sentence?.parts, detail, hasRoute: scene.detail === undefined && detail.length > 0 };
}

/** A graph keeps all its arrows: the shape and the reach of a flood are the result. */
function chooseArrows(scene: Scene, subject: Subject, { arrowsForUs = Infinity }: SceneOptions, nowUs: number) {
  const all = scene.arrows ?? subject.arrows;
  return subject.stepsBack || scene.form === 'graph' ? all : selectCurrentArrows(all, nowUs, arrowsForUs);
}

function completeNodes(scene: Scene, subject: Subject, options: SceneOptions, simulation: Simulation): ShownNode[] {
  const active = findActive(scene, subject, options);
  const saysStatus = scene.marks.length <= MAX_NODES_WITH_STATUS_NOTE && !['ring', 'matrix'].includes(scene.form);
  return keepNodes(scene, subject, simulation.world).map((given) => {
    const { process: address = -1 } = given;
    const process = address < 0 ? null : simulation.world.process(address);
    const node = withDefaults(given, process);
    // A scene may leave out a label to save room, but the reader of an explanation must find its processes.
    if (process !== null && options.explained?.includes(address)) node.label ||= process.name;
    node.weight = scene.boxes !== undefined && options.subjects?.includes(address) ? CHOSEN : weigh(node, subject);
    // Both UIs mark the selected node, so a crashed one can stay red.
    const isChosen =
      address === options.selected
        ? node.state !== 'stopped' && node.state !== 'stale'
        : active.has(address) && node.state === 'up';
    node.tone = chooseTone(node, isChosen, subject);
    if (given.timer !== undefined) node.timeLeft = findTimeLeft(given, simulation);
    return saysStatus ? addStatus(node) : node;
  });
}

/** A process that stopped long ago loses its node, unless the picture has a fixed place for it. */
function keepNodes({ marks, form, grid, boxes = [], links = [] }: Scene, { isShown }: Subject, world: World) {
  const hasPlace = new Set([
    ...links.flatMap(({ kind, to }) => (kind === 'wrong' && form === 'ring' ? to : [])),
    ...(grid?.rows.map(({ process }) => process) ?? []),
    ...boxes.flatMap(({ process, parts = [] }) => [process, ...parts]),
  ]);
  return marks.filter(({ process = -1, isNamed, state, beside }) => {
    if (process < 0 || isShown(world.process(process))) return true;
    return isNamed || hasPlace.has(process) || state === 'stale' || (form === 'graph' && beside === undefined);
  });
}

/** The processes of the route that have an arrow now, and the issuer while the sentence explains its colour. */
function findActive({ now = [], arrows = [] }: Scene, { route, changes }: Subject, { followed }: SceneOptions) {
  const isInSentence = now.some((words) => typeof words !== 'string' && words[1] === 'followed');
  const issuer = isInSentence ? (followed?.issuer ?? changes?.steps.at(-1)?.from) : undefined;
  return new Set([issuer, ...listEnds(arrows)].filter((address) => address !== undefined && route.has(address)));
}

function weigh({ process = -1, isNamed, state }: ShownNode, { chosen, route }: Subject): number {
  if (chosen.has(process)) return CHOSEN;
  if (route.has(process) || isNamed) return INVOLVED;
  return state === 'up' ? ORDINARY : UNUSUAL;
}

function chooseTone(node: ShownNode, isFollowed: boolean, { stepsBack }: Subject): SceneTone {
  if (stepsBack && node.weight < INVOLVED) return 'faded';
  return isFollowed && !node.highlight ? 'followed' : toneOf(node);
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

function noteSample({ facts = [] }: Scene, nodes: readonly ShownNode[], { sample, shown }: Focus) {
  if (sample === undefined) return {};
  const drawn = nodes.filter(({ process }) => process !== undefined).length;
  return drawn >= shown.length
    ? {}
    : { isSample: true, facts: [describeSample(drawn, shown.length, 'nodes'), ...facts] };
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
  const defaults = { shape: 'dot', state: 'up', word: role, label: name, tone: 'plain', weight: ORDINARY } as const;
  // For a thousand nodes in each frame, this is much faster than spreading.
  return Object.assign(defaults, node, node.state === 'stale' ? null : STATUS[status]);
}

/** A symbol alone is easily missed, so a small system also says it in a word. */
function addStatus(node: ShownNode): ShownNode {
  const { state, word, note = '', lines = [] } = node;
  if (state !== 'paused' && state !== 'stopped') return node;
  return [note, ...lines.map(plainText)].some((text) => text.includes(word)) ? node : { ...node, status: word };
}
