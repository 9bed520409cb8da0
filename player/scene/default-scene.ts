/** The scene of a system without one: the state of each process, and what the last step changed. */
import {
  type Address,
  allProcesses,
  type CircleView,
  circle,
  type RichText,
  type Scene,
  type SceneFocus,
  type SceneGrid,
  type SceneGridCell,
  type Simulation,
} from '../../sim/index.ts';
import type { TracedMessage } from '../step-by-step/request-trace.ts';
import { clipText } from '../wording/rich-text.ts';
import { summarize, treeLines } from '../wording/state-tree.ts';
import type { Texts } from '../wording/texts.ts';

/** The latest step of any process, with the state before it. */
export interface LastStep {
  readonly process: Address;
  readonly before: unknown;
}

/** In a larger system, only the selected process and that of the last step show their state. */
const MAX_ROWS = 8;
const MAX_LABELLED_MESSAGES = 12;
const MAX_LINES = 3;
const MAX_LINE_LENGTH = 22;
/** The new value matters more than the old one, which is left out of a longer text. */
const MAX_CHANGE_LENGTH = 9;

interface Field {
  readonly name: string;
  /** Its value; `2 → 3` if the last step changed it. */
  readonly text: string;
  readonly isChanged: boolean;
}

/** If the system's `view` is a `CircleView`, that gives the order and the links. */
export function buildDefaultScene(
  { world, plan, judged }: Simulation,
  focus: Omit<SceneFocus, 'trace'> & {
    readonly trace: readonly TracedMessage[];
    readonly lastStep?: LastStep | undefined;
  },
  texts: Texts,
): Scene {
  const { trace, lastStep } = focus;
  const legs = trace.flatMap(({ from, to, kind, message: subject, event }) =>
    kind === 'loss' || event === Infinity ? [] : { from, to, kind, message: subject.kind, subject },
  );
  const { order, links } = (plan.system.view(world, judged, { ...focus, legs }) ?? {}) as Partial<CircleView>;
  // A view may be any value, so the boundary cannot check it.
  const pairs = Array.isArray(links) ? links.filter(Array.isArray) : [];
  const isSmall = world.size <= MAX_ROWS;
  const shown = new Set((focus.sample ?? focus.shown).map(({ address }) => address));
  const sorted = Array.isArray(order)
    ? [...new Set([...order.filter((address) => shown.has(address)), ...shown])]
    : null;
  const marks = sorted?.map((process, index) => ({ process, at: index / sorted.length }));
  const fieldsOf = (process: Address) => {
    const { state } = world.process(process);
    const before = process === lastStep?.process ? (lastStep.before ?? state) : state;
    return world.alive(process) ? listFields(texts.traceState(before), texts.traceState(state)) : [];
  };
  const linesOf = (process: Address) =>
    !isSmall && (process === lastStep?.process || process === focus.selected) ? toLines(fieldsOf(process)) : [];
  const members = isSmall ? allProcesses(world).filter(({ status }) => status !== 'gone') : [];
  // Labels of other messages would distract from the arrows of a request that is under way.
  const flying = isSmall && !focus.arrows.some(({ fate }) => fate === 'sent') ? world.inFlight() : [];
  return {
    form: 'circle',
    marks: (marks ?? circle()(world, judged, focus).marks).map((node) => ({
      ...node,
      lines: linesOf(node.process ?? 0),
    })),
    grid: tabulate(members.map(({ address }) => [address, fieldsOf(address)])),
    links: pairs.map(([from, to]) => ({ from, to, kind: 'known', word: 'link' })),
    messages: (flying.length > MAX_LABELLED_MESSAGES ? [] : flying).map(({ sequence, message, transport }) => ({
      sequence,
      label: message.kind,
      isReply: transport === 'reply',
    })),
  };
}

function listFields(before: unknown, after: unknown): readonly Field[] {
  if (after === null || after === undefined || summarize(after) === '{}') return [];
  const earlier = treeLines(before, { toggled: [], before: undefined });
  return treeLines(after, { toggled: [], before }).map(({ name, value, changed }) => {
    const old = earlier.find((field) => field.name === name)?.value;
    return { name, text: changed ? formatChange(old, value) : value, isChanged: changed };
  });
}

/** The old value is left out if there is none, or if both are too long. */
function formatChange(old: string | undefined, value: string): string {
  const change = `${old} → ${value}`;
  return old !== undefined && change.length <= MAX_CHANGE_LENGTH ? change : `→ ${value}`;
}

/** A row for each process, and a column for each field. Undefined if no state has fields. */
function tabulate(states: readonly (readonly [Address, readonly Field[]])[]): SceneGrid | undefined {
  const columns = [...new Set(states.flatMap(([, fields]) => fields.map(({ name }) => name)))];
  const toCell = (field: Field | undefined): SceneGridCell | null =>
    field === undefined ? null : { text: field.text, ...(field.isChanged && { state: 'followed' }) };
  const rows = states.map(([process, fields]) => ({
    process,
    cells: columns.map((column) => toCell(fields.find(({ name }) => name === column))),
  }));
  return columns.length === 0 ? undefined : { title: 'State (→ changed by the last step)', columns, rows };
}

/** The changed fields, and then the first ones. */
function toLines(fields: readonly Field[]): readonly RichText[] {
  return fields
    .toSorted((a, b) => Number(b.isChanged) - Number(a.isChanged))
    .slice(0, MAX_LINES)
    .map(({ name, text, isChanged }) =>
      clipText([[`${name} ${text}`, isChanged ? 'followed' : 'quiet']], MAX_LINE_LENGTH),
    );
}
