/** Actions as text for people, and as entries of a scenario. */
import type { System } from '../contract/system.ts';
import { endsFaults, FAULTS } from '../faults/kinds.ts';
import { nameCommonOperation } from './common-names.ts';
import type { Action } from './plan.ts';
import { selectorEntry, selectorText } from './selector.ts';

/** What the label of an action says, as data. Code reads this, and never the label. */
export interface ActionDetail {
  readonly kind: Action['kind'];
  /** Whom it concerns, if it names just one process, host or role. */
  readonly target?: string;
  /** @internal The addresses that it hit, if it drew them or named only their hosts. */
  readonly victims?: readonly number[];
  /** @internal All addresses that it hit, however it selected them. */
  readonly hit?: readonly number[];
  /** For a fault that has fired at a message: the kind of that message. */
  readonly messageKind?: string;
  /** @internal For such a fault: the addresses of the sender and the receiver. */
  readonly ends?: readonly [from: number, to: number];
  /** For churn: the label without its prefix. */
  readonly shortLabel?: string;
}

export function actionDetail(action: Action): ActionDetail {
  const { kind } = action;
  const [term, ...others] = 'who' in action ? action.who : [];
  const selected = others.length === 0 && term?.kind === 'name' ? term.name : undefined;
  const target = kind === 'join' ? (action.arguments.id ?? action.arguments.name) : selected;
  return target === undefined ? { kind } : { kind, target: String(target) };
}

/** Whether the action adds a process or ends a fault. */
export function isRecovery({ kind }: ActionDetail): boolean {
  return kind === 'join' || endsFaults(kind);
}

/** `partition 0-9 from rest for 20s`. */
export function actionLabel(action: Action): string {
  switch (action.kind) {
    case 'join':
      return joinText(action.count, argumentsText(action.arguments));
    case 'scale':
      return `scale ${action.group} to ${action.size}`;
    case 'operation':
      return `${action.name}${argumentsText(action.arguments)} at ${selectorText(action.node)}`;
    default:
      return FAULTS[action.kind].label(action);
  }
}

/** The entry of `script:` for the same action, without its time. */
export function toScriptEntry(
  action: Action,
  operations: System['operations'] = {},
): Readonly<Record<string, unknown>> {
  switch (action.kind) {
    case 'join': {
      const { count, arguments: args } = action;
      return { join: Object.keys(args).length === 0 ? count : { count, ...args } };
    }
    case 'scale':
      return { scale: { [action.group]: action.size } };
    case 'operation': {
      const { name, arguments: args } = action;
      const at = { node: selectorEntry(action.node) };
      const [file] = Object.values(args);
      const drawn = action.latest === undefined ? at : { ...at, latest: action.latest };
      if (action.isCommon) return { [nameCommonOperation(action)]: file === undefined ? drawn : { ...at, file } };
      return operations[name]?.step === true ? { step: { ...at, do: name, ...args } } : { [name]: { ...at, ...args } };
    }
    default:
      return { [action.kind]: FAULTS[action.kind].entry(action) };
  }
}

/** `join 3`; or `join (name ana, via ben)` for a single process with arguments. */
function joinText(count: number, args: string): string {
  return count === 1 && args !== '' ? `join${args}` : `join ${count}${args}`;
}

function argumentsText(args: Readonly<Record<string, unknown>>): string {
  const texts = Object.entries(args).map(
    ([key, value]) => `${key} ${typeof value === 'string' ? value : JSON.stringify(value)}`,
  );
  return texts.length === 0 ? '' : ` (${texts.join(', ')})`;
}
