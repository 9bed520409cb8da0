/**
 * Says what one step has changed in the picture. A system can say that in its own words. Otherwise
 * its scene is drawn with the process's old and new state, both at the same time on the clock, so
 * that ages and timers make no difference.
 */
import { formatChanges } from '../../sim/contract/changes.ts';
import type { StateChange } from '../../sim/contract/describe.ts';
import { type Address, allProcesses, type Kinded, type Scene, type Simulation, type World } from '../../sim/index.ts';
import type { FaultLabels } from '../timeline/event-markers.ts';
import type { LogEntry } from '../timeline/log-entry.ts';
import { describeFaults, isChurn, isHarmless } from '../wording/fault-text.ts';
import { plainText } from '../wording/rich-text.ts';
import { treeLines } from '../wording/state-tree.ts';
import { Texts } from '../wording/texts.ts';
import type { Cause, Change } from './step.ts';

export function describeCause(fault: FaultLabels, world: World): Cause {
  const text = describeFaults([fault], (address) => world.process(address).name);
  return { text, timeUs: world.nowUs, isFault: !isHarmless(fault), isChurn: isChurn(fault) };
}

interface HandledInput {
  readonly entry: LogEntry;
  /** For a reply or a failure: the tag of its request. */
  readonly tag: Kinded | undefined;
  readonly judgedBefore: unknown;
}

/** Null if the picture stays the same. The simulation is right after the step. */
export function describeChange(
  { entry, tag, judgedBefore }: HandledInput,
  simulation: Simulation,
  selected: Address | null,
): Change | null {
  const { world, judged } = simulation;
  const { system } = simulation.plan;
  const [address, before] = [entry.process, entry.step?.before];
  const process = world.process(address);
  if (!world.alive(address)) return { does: ['stops'], entry };
  if (process.state === before) return null;
  const texts = new Texts(system, world, simulation);
  const compare = (): StateChange => {
    const does = formatChanges(system.describe?.changes?.(before, process.state) ?? [], (each) => texts.name(each));
    if (does.length > 0) return { does };
    if (system.scene === undefined) {
      const fields = treeLines(texts.traceState(process.state), { toggled: [], before: texts.traceState(before) });
      return { does: fields.filter(({ changed }) => changed).map(({ name, value }) => `sets ${name} to ${value}`) };
    }
    const read = (seen: World, judgeState: unknown) => {
      const focus = { ...NO_REQUEST, selected, named: new Set([address]), shown: allProcesses(seen) };
      return listParts(system.scene?.(seen, judgeState, focus) ?? { form: 'circle', marks: [] }, address, texts);
    };
    return compareParts(read(withState(world, address, before), judgedBefore), read(world, judged));
  };
  const trigger = tag ?? entry.subject ?? undefined;
  const findRequest = (message: Kinded) => findOpenRequest(message, address, simulation);
  const context = { world, judged, selected, trigger, findRequest };
  const change = system.describeChange?.(before, process, context) ?? compare();
  return change.does.length === 0 ? null : { ...change, entry };
}

function findOpenRequest(message: Kinded, to: Address, simulation: Simulation) {
  for (let from = 0; from < simulation.world.size; from++) {
    const request = simulation.requestsOf(from).find((each) => each.to === to && each.message === message);
    if (request !== undefined) return { from, tag: request.tag };
  }
  return undefined;
}

const NO_REQUEST = { followed: null, isHeld: false, arrows: [], answers: [] };

/** The same world, but one process has another state. */
function withState(world: World, address: Address, state: unknown): World {
  const earlier = Object.create(world.process(address), { state: { value: state } });
  return Object.create(world, {
    process: { value: (each: Address) => (each === address ? earlier : world.process(each)) },
    named: { value: (name: string) => (name === earlier.name ? earlier : world.named(name)) },
  });
}

/** What a scene shows of one process, as short texts. */
function listParts({ marks, links = [], grid, boxes, indexes, tables }: Scene, address: Address, texts: Texts) {
  const findOwn = <T extends { readonly process?: Address }>(parts: readonly T[] = []) =>
    parts.find(({ process }) => process === address);
  const [node, row, box] = [findOwn(marks), findOwn(grid?.rows), findOwn(boxes)];
  const parts = [
    node?.word ?? node?.state ?? node?.highlight ?? node?.shape,
    node?.label,
    node?.note,
    node?.symbol,
    node?.group !== undefined && `${grid?.groupWord ?? 'group'} ${node.group}`,
    ...(node?.lines ?? []).map(plainText),
    ...(node?.cells ?? []).map(({ kind, text = kind }, column) => `${text} in column ${column + 1}`),
    ...links.map(({ from, to, word = 'link' }) => from === address && `${word} to ${texts.name(to)}`),
    ...(row?.cells ?? []).map((cell, column) => cell && `${grid?.columns?.[column] ?? column + 1}: ${cell.text}`),
    row?.committed !== undefined && `${row.committed} committed`,
    box?.note,
    ...(box?.rows ?? []).map(({ words, aside = [] }) => plainText([...words, ' ', ...aside]).trim()),
    ...(findOwn(indexes)?.rows ?? []).map((entry) => `${entry.file} at ${entry.node}`),
    ...(findOwn(tables)?.rows ?? []).map(({ cells }) => cells.join(' ')),
  ];
  return [...new Set(parts.flatMap((part) => part || []))];
}

function compareParts(before: readonly string[], after: readonly string[]): StateChange {
  const added = after.filter((part) => !before.includes(part));
  const removed = before.filter((part) => !after.includes(part));
  if (added.length > 0) return { does: [`now shows ${added.join(', ')}`] };
  return { does: removed.length > 0 ? [`no longer shows ${removed.join(', ')}`] : [] };
}
