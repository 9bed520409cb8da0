/** Completes a scene with what only the simulator knows: partitions, timers, messages and names. */

import { sumOf } from '../../sim/base/collections.ts';
import {
  type Address,
  counted,
  liveProcesses,
  type Scene,
  type SceneBox,
  type SceneGrid,
  type SceneGridRow,
  type SceneLink,
  type SceneMessage,
  type SceneNode,
  type SceneTimer,
  type SceneTone,
  type Simulation,
  type World,
} from '../../sim/index.ts';
import { toneOf } from './legend.ts';

export interface ShownGridRow extends SceneGridRow {
  readonly state: NonNullable<SceneNode['state']>;
  readonly tone: SceneTone;
  readonly label: string;
}

export interface ShownGrid extends SceneGrid {
  readonly rows: readonly ShownGridRow[];
}

export interface ShownMessage extends SceneMessage {
  readonly from: Address;
  readonly to: Address;
}

export interface ShownBox extends SceneBox {
  readonly timers?: readonly (SceneTimer & { readonly timeLeft?: number | undefined })[];
}

/** A partition of the network. Processes on no side are not affected. */
export interface ShownCut {
  readonly sides: readonly (readonly Address[])[];
  /** Only messages from the first side are blocked. */
  readonly oneWay: boolean;
  /** Its kind, and who is affected: with names, and shorter. */
  readonly word: string;
  readonly texts: readonly string[];
  /** If processes on different sides share a host: with names, and shorter. */
  readonly exceptions?: readonly string[] | undefined;
  /** The walls between the regions of the sides show it. */
  readonly isWall?: boolean;
}

const MAX_NAMES_IN_CAPTION = 8;

/** The partitions that separate processes which are running, or will be after a restart. */
export function listCuts(simulation: Simulation): readonly ShownCut[] {
  const { world } = simulation;
  const isPresent = (address: Address) => world.alive(address) || world.process(address).status !== 'gone';
  return simulation.partitions().flatMap(({ sides: all, oneWay }) => {
    const sides = all.map((side) => side.filter(isPresent));
    const used = sides.filter(({ length }) => length > 0);
    if (used.length < 2 || (oneWay && sides[0].length === 0)) return [];
    const exceptions = describeSharedHost(used, oneWay, world);
    const isElsewhere = (address: Address) => world.process(address).host !== world.process(used[0][0]).host;
    // A cut within one host separates nothing, so it has only a caption.
    const separates = used.some((side) => side.some(isElsewhere));
    return {
      sides: separates ? used : [],
      oneWay,
      ...describeCut(used, oneWay, world),
      ...(exceptions && { exceptions }),
    };
  });
}

/** Messages within one host do not use the network. The texts name the first two processes that this connects. */
function describeSharedHost(sides: ShownCut['sides'], oneWay: boolean, world: World): ShownCut['exceptions'] {
  const senders = new Map<string, string>();
  for (const [index, side] of sides.entries()) {
    const live = side.filter((address) => world.alive(address)).map((address) => world.process(address));
    const receiver = live.find(({ host }) => senders.has(host));
    if (receiver !== undefined)
      return [
        `but ${senders.get(receiver.host)} reaches ${receiver.name} on the same host`,
        'except within a shared host',
      ];
    if (index === 0 || !oneWay) for (const { host, name } of live) senders.set(host, name);
  }
  return undefined;
}

const countMembers = (sides: ShownCut['sides']) => sumOf(sides, ({ length }) => length);

function describeCut(sides: readonly (readonly Address[])[], oneWay: boolean, world: World) {
  const describe = (word: string, groups: typeof sides, separator: string) => {
    const names = () => groups.map((group) => group.map((address) => world.process(address).name).join(', '));
    const counts = groups.map(({ length }) => counted(length, 'node'));
    const choices = countMembers(groups) > MAX_NAMES_IN_CAPTION ? [counts] : [names(), counts];
    return { word, texts: choices.map((parts) => parts.join(separator)) };
  };
  if (oneWay)
    return describe('blocked one way', [sides[0], sides.slice(1).reduce((all, side) => all.concat(side))], ' → ');
  const countLive = (side: readonly Address[]) => sumOf(side, (address) => Number(world.alive(address)));
  const isComplete = () => sumOf(sides, countLive) === liveProcesses(world).length;
  const [largest, ...smaller] = sides.toSorted((a, b) => b.length - a.length);
  if (largest.length > 1 && smaller.every(({ length }) => length === 1) && isComplete())
    return describe('isolated', [smaller.flat()], '');
  return describe(countMembers(sides) === 2 ? 'link down' : 'partition', sides, ' | ');
}

/** The share of its time that a node's timer has left; undefined if it does not run. */
export function findTimeLeft({ timer, process }: SceneNode, simulation: Simulation): number | undefined {
  if (timer === undefined || (process !== undefined && !simulation.world.alive(process))) return undefined;
  const span = findTimerSpan(timer, process, simulation);
  if (span === null || simulation.nowUs > span.endUs) return undefined;
  return Math.min(1, (span.endUs - simulation.nowUs) / Math.max(1, span.endUs - span.startUs));
}

/** A scene gives either the span itself, or the kind of a timer of the node's process. */
function findTimerSpan(timer: NonNullable<SceneNode['timer']>, process: Address | undefined, simulation: Simulation) {
  if (!('kind' in timer)) return timer;
  return process === undefined ? null : simulation.timerSpan(process, timer.kind);
}

export function completeBoxes(scene: Scene, simulation: Simulation): readonly ShownBox[] | undefined {
  return (scene.boxes ?? listDefaultBoxes(scene))?.map((box) => {
    const { process, timers = [] } = box;
    const withTimeLeft = (timer: SceneTimer) => ({
      ...timer,
      timeLeft: findTimeLeft({ process, timer, at: 0 }, simulation),
    });
    return { ...box, timers: timers.map(withTimeLeft) };
  });
}

/** A box for each server. A grid, a list or labels on all messages leave no room for boxes. */
export function listDefaultBoxes({ form, marks, grid, list, messages }: Scene): readonly SceneBox[] | undefined {
  if ((grid ?? list ?? messages) !== undefined || !['circle', 'lanes', 'columns'].includes(form)) return undefined;
  const isServer = ({ shape, out = 1 }: SceneNode) =>
    form === 'circle' ? shape === 'hub' && out < 1 : shape === 'square' || (shape === 'hub' && form === 'columns');
  const boxes = marks.filter(isServer).flatMap(({ process }) => (process === undefined ? [] : { process }));
  return boxes.length === 0 ? undefined : boxes;
}

export function completeMessages({ messages = [] }: Scene, world: World): readonly ShownMessage[] {
  if (messages.length === 0) return [];
  const flying = new Map(world.inFlight().map((flight) => [flight.sequence, flight]));
  return messages.flatMap((message) => {
    const flight = flying.get(message.sequence);
    return flight === undefined ? [] : { ...message, from: flight.from, to: flight.to };
  });
}

const STATES = { up: 'up', paused: 'paused', down: 'stopped', gone: 'gone' } as const;

export function completeGrid(
  grid: SceneGrid,
  nodes: readonly (SceneNode & { readonly tone: SceneTone })[],
  world: World,
): ShownGrid {
  const rows = grid.rows.map((row) => {
    if (row.process === undefined) return { label: '', state: 'up', tone: 'plain', ...row } as const;
    const { name, status } = world.process(row.process);
    const state = STATES[status];
    const tone = nodes.find(({ process }) => process === row.process)?.tone ?? toneOf({ at: 0, state });
    return { label: name, state, tone, ...row };
  });
  return { ...grid, rows };
}

/** A `known` link is faint only beside strong ones: alone, such as a finger, it is what the picture is about. */
export function completeLinks(links: readonly SceneLink[]): readonly SceneLink[] {
  if (!links.some(({ kind, tone }) => kind === 'normal' && tone !== 'faded')) return links;
  return links.map((link) =>
    link.tone !== undefined || link.kind === 'wrong'
      ? link
      : { ...link, tone: link.kind === 'normal' ? 'plain' : 'faded' },
  );
}
