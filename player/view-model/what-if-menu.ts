/** "What if …?": the changes that a user can make to the world now, and to its scenario. */
import { MILLISECOND } from '../../sim/base/time.ts';
import type { Action, Address, Selector } from '../../sim/index.ts';
import { ALL } from '../../sim/scenario/selector.ts';
import type { Peer } from './peers.ts';
import type { Flight, ViewModel } from './view-model.ts';

/** What the user has selected in the picture. */
export interface Selection {
  readonly selected: Address | null;
  /** Several peers: one side of a partition. */
  readonly marked: readonly Address[];
  /** The sequence number of a message in flight. */
  readonly message: number | null;
}

export interface WhatIfChoice {
  /** The key that chooses it. */
  readonly key: string;
  readonly text: string;
  /** Why it is not possible now; null if it is. */
  readonly obstacle: string | null;
  /** What it does, or what to ask first: the other end of a link, an operation, or an edit of the scenario. */
  readonly does: Action | 'cut' | 'operate' | 'without' | 'settings' | 'variant';
}

/** Obstacles that a selection removes. Each UI can add a hint on how to select. */
export const SELECT_NODE = 'select a node first';
export const SELECT_MESSAGE = 'select a message first';

export const HEAL = { key: 'h', text: 'heal the network', obstacle: null, does: { kind: 'heal' } } as const;

export const needsHealing = ({ scene, isDegraded }: Pick<ViewModel, 'scene' | 'isDegraded'>) =>
  isDegraded || (scene.cuts ?? []).length > 0;

/** Each is added to what the links have, so a user can choose it again for more. */
export const SLOW_LINK = { extraLatency: { kind: 'constant', us: 500 * MILLISECOND } } as const;
export const LOSSY_LINK = { loss: 0.3 } as const;

/** Whether the choice resumes or restarts all nodes that need it, whatever is selected. */
export const isRecovery = ({ key }: WhatIfChoice) => ['Z', 'R', 'H'].includes(key);

/** The menu for the current selection. A recovery of only the selected node is not listed twice. */
export function whatIfChoices(selection: Selection, view: ViewModel): readonly WhatIfChoice[] {
  const choices = listChoices(selection, view).filter(
    (choice, _, all) => !isRecovery(choice) || all.find(({ text }) => text === choice.text) === choice,
  );
  return [...listScenarioEdits(view), ...choices];
}

/** The choices that change the past. */
function listScenarioEdits(view: ViewModel): readonly WhatIfChoice[] {
  const { noEdits, variants } = view;
  const [latest, other] = view.listPastFaults();
  const fault = latest === undefined ? 'a fault' : `${latest.text}${other === undefined ? '' : ', or another fault'}`;
  const unless = (isFine: boolean, why: string) => noEdits ?? (isFine ? null : why);
  return [
    {
      key: 'w',
      text: `without ${fault} …`,
      obstacle: unless(latest !== undefined, 'no fault so far'),
      does: 'without',
    },
    { key: 's', text: 'with another setting …', obstacle: noEdits, does: 'settings' },
    {
      key: 'v',
      text: 'with another variant …',
      obstacle: unless(variants.length > 0, 'there is only one'),
      does: 'variant',
    },
  ];
}

/** The buttons of the scenario come last, with digits as keys. */
function listChoices(selection: Selection, view: ViewModel): readonly WhatIfChoice[] {
  const peer = selectedPeer(selection, view);
  const flight = selectedFlight(selection, view);
  // A marked node does not exist before it joins, or on another branch.
  const marked = selection.marked.flatMap((address) => view.peers[address] ?? []);
  const peers = peer === null ? [] : [peer];
  const side = marked.length > 0 ? marked : peers;
  const who = selectorFor(peers);
  const name = peer?.name ?? 'a node';
  const apart = side[0]?.name ?? name;
  const noNode = peer === null ? SELECT_NODE : null;
  const unless = (isFine: boolean, why: string) => noNode ?? (isFine ? null : why);
  const isUp = peer?.status === 'up';
  const isPaused = peer?.status === 'paused';
  const ifUp = unless(isUp, `${name} is not running`);
  const ifLive = unless(isUp || isPaused, `${name} is not running`);
  const paused = view.peers.filter(({ status }) => status === 'paused');
  const pauseVerb = peer === null && paused.length > 0 ? 'pause or resume' : 'pause';
  const ifStopped = unless(peer?.status === 'down' || peer?.status === 'gone', `${name} is not down`);
  const choice = (key: string, text: string, obstacle: string | null, does: WhatIfChoice['does']): WhatIfChoice => ({
    key,
    text,
    obstacle,
    does,
  });
  return [
    choice('c', `crash ${name}`, ifLive, crash(peers)),
    peer !== null && view.isHostDown(peer)
      ? choice('r', `restart the host of ${name}`, ifStopped, { kind: 'restartHost', who })
      : choice('r', `restart ${name}`, ifStopped, restart(peers)),
    isPaused
      ? choice('z', `resume ${name}`, null, { kind: 'resume', who })
      : choice('z', `${pauseVerb} ${name}`, ifUp, { kind: 'pause', who, forUs: null }),
    choice('i', `isolate ${name}`, noNode, isolate(peers)),
    choice('k', `cut the link from ${name} to …`, noNode, 'cut'),
    choice(
      'g',
      side.length > 1 ? `partition ${side.length} marked nodes from the rest` : `partition ${apart} from the rest`,
      side.length === 0 ? noNode : null,
      partition(selectorFor(side), [{ kind: 'rest' }]),
    ),
    choice('d', `slow the link of ${name} by 500ms`, noNode, degrade(who, SLOW_LINK)),
    choice('p', `lose 30% of the packets of ${name}`, noNode, degrade(who, LOSSY_LINK)),
    choice(
      'm',
      flight === null ? 'drop the message' : `drop the message ${flight.kind}`,
      flight === null ? SELECT_MESSAGE : null,
      { kind: 'lose', sequence: flight?.sequence ?? -1 },
    ),
    choice('o', `start an operation at ${name} …`, ifLive, 'operate'),
    choice('j', 'let a new node join', null, { kind: 'join', arguments: {}, count: 1 }),
    choice('l', `let ${name} leave`, ifLive, leave(peers)),
    ...listRecoveries(paused, view),
    HEAL,
    ...view.buttons.slice(0, 9).map(({ label, action }, index) => choice(`${index + 1}`, label, null, action)),
  ];
}

/** A process cannot start while its host is down, so such hosts have a choice of their own. */
function listRecoveries(paused: readonly Peer[], view: ViewModel): readonly WhatIfChoice[] {
  const stopped = view.listRestartable();
  const alone = stopped.filter((peer) => !view.isHostDown(peer));
  const withHost = stopped.filter((peer) => view.isHostDown(peer));
  const offer = (
    key: string,
    kind: 'resume' | 'restart' | 'restartHost',
    peers: readonly Peer[],
    one: string,
    many: string,
  ) => {
    if (peers.length === 0) return [];
    const text = peers.length === 1 ? `${one} ${peers[0].name}` : many;
    return [{ key, text, obstacle: null, does: { kind, who: selectorFor(peers) } }];
  };
  return [
    ...offer('Z', 'resume', paused, 'resume', `resume ${paused.length} paused nodes`),
    ...offer('R', 'restart', alone, 'restart', `restart ${alone.length} stopped nodes`),
    ...offer('H', 'restartHost', withHost, 'restart the host of', 'restart all hosts that are down'),
  ];
}

export function findChoice(key: string, selection: Selection, view: ViewModel): WhatIfChoice | undefined {
  const hasKey = (choice: WhatIfChoice) => choice.key === key;
  return listChoices(selection, view).find(hasKey) ?? listScenarioEdits(view).find(hasKey);
}

export function crash(peers: readonly Peer[]): Action {
  return { kind: 'crash', who: selectorFor(peers), restartAfterUs: null, guard: false };
}

export function leave(peers: readonly Peer[]): Action {
  return { kind: 'leave', who: selectorFor(peers), guard: false };
}

export function restart(peers: readonly Peer[]): Action {
  return { kind: 'restart', who: selectorFor(peers) };
}

export function isolate(peers: readonly Peer[]): Action {
  return { kind: 'isolate', who: selectorFor(peers), answers: false, forUs: null };
}

export function cutLink(a: Peer, b: Peer): Action {
  return partition(selectorFor([a]), selectorFor([b]));
}

/** All links of these processes, in both directions. */
export function degrade(who: Selector, harm: typeof SLOW_LINK | typeof LOSSY_LINK): Action {
  const links = { from: who, to: ALL, bothWays: true };
  return { kind: 'degrade', ...links, extraLatency: null, loss: 0, duplicate: 0, forUs: null, ...harm };
}

function partition(...sides: readonly Selector[]): Action {
  return { kind: 'partition', sides, oneWay: false, answers: false, forUs: null };
}

function selectorFor(peers: readonly Peer[]): Selector {
  return peers.map(({ name }) => ({ kind: 'name', name }));
}

export function selectedPeer({ selected }: Pick<Selection, 'selected'>, { peers }: ViewModel): Peer | null {
  return selected === null ? null : (peers[selected] ?? null);
}

export function selectedFlight({ message }: Pick<Selection, 'message'>, { flights }: ViewModel): Flight | null {
  return flights.find(({ sequence }) => sequence === message) ?? null;
}
