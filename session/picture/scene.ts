/** The scene of a moment: what the system says, completed by what is the same for all systems. */

import {
  type Address,
  type Arrow,
  type CircleView,
  circle,
  type OperationRecord,
  type ProcessView,
  type RichText,
  type Scene,
  type SceneFocus,
  type SceneNode,
  type SceneTone,
  type Simulation,
} from '../../sim/index.ts';
import { arrowsOf, type Sent } from '../view/request-trace.ts';
import type { Texts } from '../view/texts.ts';
import { clipped, toneOf } from './legend.ts';

export interface ShownMark extends SceneNode {
  readonly shape: NonNullable<SceneNode['shape']>;
  readonly state: NonNullable<SceneNode['state']>;
  readonly word: string;
  readonly label: string;
  readonly tone: SceneTone;
  /** Who gets a label first. 3: selected or explained; 2: on the way; 1: unusual; 0: if there is room. */
  readonly weight: number;
  /** Its least radius, if a screen writes into it. */
  readonly least?: number;
}

export interface ShownScene extends Scene {
  readonly marks: readonly ShownMark[];
  readonly arrows: readonly Arrow[];
  /** Empty before the first question. */
  readonly now: RichText;
  readonly detail: RichText;
  /** A request is held or something is explained, so all else is faded. */
  readonly stepsBack: boolean;
}

export interface Looking extends Pick<SceneFocus, 'selected' | 'followed' | 'isHeld' | 'answers'> {
  readonly trail: readonly Sent[];
  /** About the property that has just broken; or empty. */
  readonly broken: RichText;
  /** The processes in an open explanation; null without one. */
  readonly explained: readonly Address[] | null;
  /** Processes that stopped are shown for this long. */
  readonly recentUs: number;
}

export function sceneOf(simulation: Simulation, looking: Looking, texts: Texts): ShownScene {
  const { world, plan, judged } = simulation;
  const { selected, followed, explained, recentUs } = looking;
  const isWrong = followed?.judgement != null && plan.system.judge.verdicts[followed.judgement.verdict]?.good !== true;
  const sent = arrowsOf(looking.trail, isWrong, (message) => texts.message(message));
  const way = new Set(followed === null ? [] : [followed.issuer, ...sent.flatMap(({ from, to }) => [from, to])]);
  const first = new Set([...(explained ?? []), ...(selected === null ? [] : [selected])]);
  const named = new Set([...first, ...way].filter((address) => address < world.size));
  const isShown = ({ address, stoppedAtUs }: ProcessView) =>
    world.alive(address) || named.has(address) || (stoppedAtUs !== null && world.nowUs - stoppedAtUs < recentUs);
  const shown = Array.from({ length: world.size }, (_, address) => world.process(address)).filter(isShown);
  const focus = { ...looking, selected: named.has(selected ?? -1) ? selected : null, arrows: sent, named, shown };
  const scene = plan.system.scene?.(world, judged, focus) ?? fromView(simulation, focus, looking.trail);
  const {
    arrows = sent,
    now = followed === null ? looking.broken : sentenceOf(followed, isWrong, texts),
    detail = wayOf(arrows, texts),
  } = scene;
  const stepsBack = explained !== null || looking.isHeld;
  const marks = scene.marks.flatMap((given): ShownMark[] => {
    const { process: address = -1, isNamed = false } = given;
    const process = address < 0 ? null : world.process(address);
    if (process !== null && !isShown(process) && !isNamed && given.state !== 'stale') return [];
    const mark = completed(given, process);
    mark.weight = first.has(address) ? 3 : way.has(address) || isNamed ? 2 : mark.state === 'up' ? 0 : 1;
    const isFollowed = address === selected || (way.has(address) && mark.state === 'up');
    mark.tone = stepsBack && mark.weight < 2 ? 'faded' : isFollowed ? 'followed' : toneOf(mark);
    return [mark];
  });
  return { ...scene, marks, arrows, stepsBack, now, detail, card: scene.card?.filter(([, words]) => words.length > 0) };
}

const STATUS = {
  up: {},
  paused: { state: 'paused', word: 'paused' },
  down: { state: 'stopped', word: 'crashed', queue: 0 },
  gone: { state: 'gone', word: 'has left', queue: 0 },
} as const;

function completed(
  mark: SceneNode,
  process: ProcessView | null,
): { -readonly [Key in keyof ShownMark]: ShownMark[Key] } {
  const { name = '', role = '', status = 'up' } = process ?? {};
  const usual = { shape: 'dot', state: 'up', word: role, label: name, tone: 'plain', weight: 0 } as const;
  // For a thousand marks in each frame, this is much faster than spreading.
  return Object.assign(usual, mark, mark.state === 'stale' ? null : STATUS[status]);
}

/** The scene of a system without one. If its `view` is a `CircleView`, that gives the order and the links. */
function fromView({ world, plan, judged }: Simulation, focus: SceneFocus, trail: readonly Sent[]): Scene {
  const legs = trail.flatMap(({ from, to, kind, message: subject, event }) =>
    kind === 'loss' || event === Infinity ? [] : { from, to, kind, message: subject.kind, subject },
  );
  const { order, links } = (plan.system.view(world, judged, { ...focus, legs }) ?? {}) as Partial<CircleView>;
  const shown = new Set(focus.shown.map(({ address }) => address));
  const sorted = Array.isArray(order)
    ? [...new Set([...order, ...shown])].filter((address) => shown.has(address))
    : null;
  return {
    ...circle()(world, judged, focus),
    ...(sorted && { marks: sorted.map((process, index) => ({ process, at: index / sorted.length })) }),
    links: Array.isArray(links) ? links.map(([from, to]) => ({ from, to, kind: 'known', word: 'link' })) : [],
  };
}

function sentenceOf(followed: OperationRecord, isWrong: boolean, texts: Texts): RichText {
  const { issuer, operation, outcome, judgement } = followed;
  const asked: RichText = [[texts.name(issuer), 'followed'], `: ${texts.operation(operation)}`];
  if (judgement === null) return asked;
  if (outcome === null) return [...asked, ' → no answer (the process ended)'];
  return [
    ...asked,
    ' → ',
    ...clipped([texts.outcome(outcome)], 48),
    ' ',
    [`(${judgement.verdict})`, isWrong ? 'wrong' : 'right'],
  ];
}

/** `ana → agent, gateway ×2; gateway → node`: ana asked the agent, and twice the gateway, which asked a node. */
function wayOf(arrows: readonly Arrow[], texts: Texts): RichText {
  const parts: { readonly from: Address; readonly text: string; readonly isBad: boolean; times: number }[] = [];
  for (const { from, to, fate, isWrong } of arrows) {
    const text = texts.name(to) + { sent: ' …', lost: ' (lost)', arrived: isWrong ? ' ✗' : '' }[fate];
    const latest = parts.slice(parts.findLastIndex((part) => part.from !== from) + 1);
    const same = latest.find((part) => part.text === text);
    if (same === undefined) parts.push({ from, text, isBad: isWrong || fate === 'lost', times: 1 });
    else same.times++;
  }
  return parts.flatMap(
    ({ from, text, isBad, times }, index): RichText => [
      parts[index - 1]?.from === from ? ', ' : `${index > 0 ? '; ' : ''}${texts.name(from)} → `,
      [times > 1 ? `${text} ×${times}` : text, isBad ? 'wrong' : 'followed'],
    ],
  );
}
