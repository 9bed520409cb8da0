/** Which nodes of a large ring stand out, and with which symbol and words. All others are grey dots. */
import type { ShownNode, ShownScene } from '../../../session/picture/scene.ts';
import type { SceneLayout } from '../../../session/picture/scene-layout.ts';
import { CHOSEN, INVOLVED, ORDINARY, UNUSUAL } from '../../../session/picture/weight.ts';
import type { ViewModel } from '../../../session/view/view-model.ts';
import { groupBy } from '../../../sim/base/collections.ts';
import type { SceneCallout } from '../../../sim/contract/callout.ts';
import type { Address } from '../../../sim/index.ts';
import type { Ui } from '../../model/ui.ts';
import { ACCENT, bold, FAINT, inverted, MUTED, PLAIN, type Span, WARN } from '../../screen/style.ts';
import { FENCED, nodeGlyph, TONE_STYLES, WALL } from '../glyphs.ts';

const PEER = '●';
const STORED_KEY = '◇';

/** If not all callouts have room, the earlier kinds get it. */
export const CALLOUTS = {
  route: { symbol: '◉', tone: 'followed' },
  misled: { symbol: '◉', tone: 'wrong' },
  missed: { symbol: '◉', tone: 'right' },
  wrong: { symbol: '!', tone: 'wrong' },
  crashed: { symbol: '✕', tone: 'sought' },
  fixed: { symbol: '✓', tone: 'right' },
  paused: { symbol: '◐', tone: 'sought' },
  joined: { symbol: '+', tone: 'right' },
  apart: { symbol: '○', tone: 'sought' },
  left: { symbol: '−', tone: 'plain' },
} as const;
const KINDS = Object.keys(CALLOUTS);

/** The share of the places for labels that peers outside the followed request can have. Without a request, it doubles. */
const SHARE_OF_NEWS = 0.25;

interface Mark {
  readonly node: ShownNode;
  /** What follows its name, from long to short. */
  readonly words: readonly string[];
}

interface MarkOptions {
  /** How many labels have room. */
  readonly slots: number;
  readonly hasIdentifiers: boolean;
  readonly nameOf: (process: Address) => string;
}

/** The labelled nodes are in the order of the ring. */
export function chooseMarks(scene: ShownScene, { slots, hasIdentifiers, nameOf }: MarkOptions) {
  const { marks, links = [], stepsBack } = scene;
  const callouts = new Map<Address, SceneCallout>();
  for (const each of scene.callouts ?? []) if (!callouts.has(each.process)) callouts.set(each.process, each);
  const calloutOf = ({ process = -1 }: ShownNode) => callouts.get(process);
  const numbers = numberRoute(scene);
  // A request may wait for a peer that stopped long ago, and so has no node.
  const absent = [...callouts.values()]
    .filter(({ process }) => numbers.has(process) && !marks.some((node) => node.process === process))
    .map(({ process, at }): ShownNode => ({ ...ABSENT, process, at, label: nameOf(process) }));
  const involved = [...marks, ...absent]
    .filter((node) => node.weight >= INVOLVED || numbers.has(node.process ?? -1) || calloutOf(node)?.kind === 'missed')
    .sort((a, b) => b.weight - a.weight);
  const known = new Set(links.flatMap(({ kind, to }) => (kind === 'known' ? to : [])));
  const fingers = marks.filter(({ process = -1 }) => known.has(process));
  const news = rankNews([...callouts.values()])
    .slice(0, stepsBack ? 0 : Math.max(1, (numbers.size === 0 ? 2 : 1) * SHARE_OF_NEWS * slots - fingers.length / 2))
    .flatMap((process) => marks.find((node) => node.process === process) ?? []);
  const chosen = new Set([...new Set([...involved, ...fingers, ...news])].slice(0, slots));
  const labelled = [...chosen].map((node) => {
    const label = hasIdentifiers && node.note && involved.includes(node) ? `${node.label} (${node.note})` : node.label;
    const callout = calloutOf(node);
    return emphasize(
      callout?.pointsTo === undefined ? { ...node, label } : node,
      callout,
      numbers.get(node.process ?? -1),
    );
  });
  // A key precedes the peer with the same identifier, which owns it.
  labelled.sort(({ node: a }, { node: b }) => a.at - b.at || (a.process ?? -1) - (b.process ?? -1));
  const others = marks.flatMap((node) => (chosen.has(node) ? [] : subdue(node, calloutOf(node), stepsBack)));
  return { labelled, others };
}

const ABSENT = { shape: 'dot', state: 'up', word: '', tone: 'plain', weight: INVOLVED } as const;

/** Each peer has the number of the first step that was sent to it. */
function numberRoute({ steps = [], showsChanges }: ShownScene): ReadonlyMap<Address, number> {
  const requests = showsChanges ? [] : steps.filter(({ isReply, to }) => !isReply && to !== steps[0].from);
  return new Map(requests.toReversed().map(({ to, number }) => [to, number]));
}

/** The kinds take turns, so that each is seen. Wrong pointers and crashes get three labels in a turn. */
function rankNews(callouts: readonly SceneCallout[]): readonly Address[] {
  const byKind = groupBy(callouts, ({ kind }): string => kind);
  return KINDS.slice(KINDS.indexOf('wrong'))
    .flatMap((kind) =>
      (byKind.get(kind) ?? []).map(({ process }, index) => ({
        process,
        round: kind === 'wrong' || kind === 'crashed' ? Math.floor(index / 3) : index,
      })),
    )
    .sort((a, b) => a.round - b.round)
    .map(({ process }) => process);
}

function emphasize(node: ShownNode, callout: SceneCallout | undefined, number?: number): Mark {
  const { words = [], pointsTo } = callout ?? {};
  const { symbol, tone } =
    callout === undefined ? { symbol: nodeGlyph(node), tone: node.tone } : CALLOUTS[callout.kind];
  const label = pointsTo === undefined ? node.label : `${node.label}→${pointsTo}`;
  const digit = number !== undefined && number <= 9 ? String(number) : undefined;
  return {
    node: {
      ...node,
      state: 'up',
      label,
      weight: CHOSEN,
      symbol: digit ?? symbol,
      tone,
      emphasis: digit === undefined ? 'bold' : 'inverted',
    },
    words,
  };
}

/** Without a label, only what is broken keeps its colour. In a shared cell, the heaviest node is seen. */
function subdue(node: ShownNode, callout: SceneCallout | undefined, stepsBack: boolean): ShownNode | [] {
  if (node.process === undefined) return { ...node, symbol: STORED_KEY, tone: 'faded' };
  const kind = callout?.kind;
  if (!stepsBack && (kind === 'wrong' || kind === 'crashed' || kind === 'paused'))
    return { ...node, ...CALLOUTS[kind], state: kind === 'wrong' ? 'up' : node.state, weight: INVOLVED };
  if (node.state === 'gone') return [];
  if (node.state === 'stopped') return { ...node, tone: 'faded', weight: ORDINARY };
  const weight = node.state === 'new' ? ORDINARY : UNUSUAL;
  return { ...node, symbol: PEER, tone: stepsBack ? 'faded' : 'quiet', weight };
}

/** Only the followed and the selected message are drawn. In real time, a step is too short to read its label. */
export function withoutTraffic(view: ViewModel, { message, pace: { playing, speed } }: Ui): ViewModel {
  const isFast = playing && (speed.kind === 'max' || (speed.kind === 'time' && speed.factor > 0.1));
  const flights = view.flights.filter(({ isFollowed, sequence }) => isFollowed || sequence === message);
  return { ...view, flights, losses: [], scene: isFast ? { ...view.scene, steps: [] } : view.scene };
}

/** The legend does not follow the churn, so it can be read while the run plays. */
export function explainRing({ marks, links = [] }: ShownScene, { fenced, lines }: SceneLayout): readonly Span[][] {
  const symbolOf = (kind: keyof typeof CALLOUTS): Span => [
    CALLOUTS[kind].symbol,
    bold(TONE_STYLES[CALLOUTS[kind].tone]),
  ];
  const entries: readonly (readonly [symbol: Span, word: string, isUsed?: boolean])[] = [
    [[PEER, MUTED], 'peer'],
    [[WALL, WARN], 'partition', lines.some(({ kind }) => kind === 'wall')],
    [[FENCED, WARN], 'partitioned', fenced.size > 0],
    [['┈', MUTED], 'finger', links.some(({ kind }) => kind === 'known')],
    [[STORED_KEY, FAINT], 'key', marks.some(({ process, label }) => process === undefined && label === '')],
    [['1', inverted(bold(ACCENT))], 'asked in step 1'],
    [['a→b', PLAIN], 'successor'],
    ...(['wrong', 'fixed', 'crashed'] as const).map((kind) => [symbolOf(kind), kind] as const),
    [[nodeGlyph({ at: 0, state: 'new' }), MUTED], 'joining'],
    [[CALLOUTS.apart.symbol, MUTED], 'unlinked'],
  ];
  return entries.filter(([, , isUsed = true]) => isUsed).map(([symbol, word]) => [symbol, [` ${word}`, MUTED]]);
}
