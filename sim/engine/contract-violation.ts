/**
 * A run ends early if the system under test violates the contract. That is a result about the
 * system, so the run keeps it as a value. Errors of the engine itself are thrown.
 */
import type { Input } from '../contract/input.ts';
import type { Address, ProtocolTypes } from '../contract/protocol-types.ts';
import { SetupError } from '../contract/system.ts';

/** The rules that a run can check, each with its text. */
export const CONTRACT_RULES = {
  'no exception': 'state machines, judges, properties and gauges do not throw',
  'no mutation': 'a state machine returns a new state, and never mutates its arguments or earlier results',
  'plain data':
    'states, messages and saved data consist of strings, finite numbers, booleans, null, arrays and plain objects',
  'step returns a state': 'start and handle return a state',
  'valid effects': 'messages have a kind, and delays and timeouts are valid durations',
  'valid members': 'a new process has a role of the system and a unique name',
  'declared verdicts': "every verdict that the judge gives is among the system's verdicts",
  'declared gauges': "every gauge is among the system's metrics",
  'time advances': 'no endless sequence of events happens at one virtual time (a livelock)',
  'same states': 'the logged inputs of a live network give the effects that its processes had',
  'bounded history': 'the inputs and outputs of hosted code fit in memory',
} as const;

export type ContractRule = keyof typeof CONTRACT_RULES;

export interface ContractViolation {
  readonly rule: ContractRule;
  /** One sentence, with the name of the process if a state machine violated the rule. */
  readonly message: string;
  /** The process whose state machine violated the rule, or null. */
  readonly process: Address | null;
  /** The input of that process; null at its start. */
  readonly input: Input<ProtocolTypes> | null;
  /**
   * The stack of the exception in the system's own code, innermost first: `onTimer
   * (protocols/chord/peer.ts:88:13)`. Empty without an exception.
   */
  readonly stack: readonly string[];
  readonly timeUs: number;
  /** The number of the event. */
  readonly event: number;
}

/** Aborts the event in which the contract was violated. The event loop catches it. */
export class ContractViolationError extends Error {
  readonly rule: ContractRule;
  readonly isMachine: boolean;

  /**
   * @param isMachine whether a state machine violated the rule.
   * @param cause the exception, if any.
   */
  constructor(rule: ContractRule, message: string, isMachine = false, cause?: unknown) {
    super(message, { cause });
    this.rule = rule;
    this.isMachine = isMachine;
  }
}

/** Calls a part of the system other than a machine. Exceptions end the run, except SetupErrors. */
export function callSystem<T>(part: string, call: () => T): T {
  try {
    return call();
  } catch (error) {
    throw wrapSystemError(part, error);
  }
}

export function wrapSystemError(part: string, error: unknown): Error {
  if (error instanceof SetupError) return error;
  const text = errorText(error);
  const hint = text.startsWith('Maximum call stack size') ? STACK_HINT : '';
  return new ContractViolationError(ruleViolatedBy(error), `${part} threw: ${text}${hint}`, false, error);
}

const STACK_HINT = '. If it spreads a long list, as in Math.max(...list), use reduce or a loop';

/** Checks that the system declares a verdict or gauge that it returned. */
export function checkDeclared(what: 'verdict' | 'gauge', name: string, known: Readonly<Record<string, unknown>>): void {
  if (known[name] !== undefined) return;
  const names = Object.keys(known).join(', ');
  throw new ContractViolationError(
    `declared ${what}s`,
    `there is a ${what} "${name}", but the system declares only: ${names}`,
  );
}

export function errorText(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}

/** The message with the source line of the exception, on one line. */
export function formatContractViolation({ message, stack }: Pick<ContractViolation, 'message' | 'stack'>): string {
  return stack.length === 0 ? message : `${message} (${stack[0].replace(/[()]/g, '')})`;
}

/** How JavaScript engines report a change of a frozen object. */
const FROZEN = /read.?only|not extensible|non-extensible|can(?:'|no)t (?:add|delete|define|redefine)|unable to delete/i;

/** The rule that a state machine violated by throwing this value. */
export function ruleViolatedBy(thrown: unknown): ContractRule {
  return thrown instanceof TypeError && FROZEN.test(thrown.message) ? 'no mutation' : 'no exception';
}

/** The stack frames of the system's own code: those called by the simulator. */
export function systemFrames(thrown: unknown): readonly string[] {
  if (!(thrown instanceof Error)) return [];
  const { root, isBundled } = locateSimulator();
  const frames = parseStack(thrown);
  if (isBundled) return formatFramesBefore(frames, ({ location }) => location.startsWith(root), /^node:/);
  const inProject = frames.map(({ name, location }) => ({ name, location: location.replace(root, '') }));
  return formatFramesBefore(
    inProject,
    ({ location }) => /^sim\/engine\/simulation\.[jt]s:/.test(location),
    /^(?:sim\/|node:)/,
  );
}

/** In a clone, these folders have Peerscope's own code that a state machine may call. */
const OWN_FOLDERS = /^(?:sim|lib|extensions|dist|protocols\/(?:common|chord|gossip|news|supernode|superpeer))\//;
/** A deeper frame is a caller of the simulator, such as a test. */
const MAX_OWN_FRAMES = 6;

/** For an error that was made in a call from a handler: the innermost frames of the user's code. */
export function userFrames(error: Error): readonly string[] {
  const { root, isBundled } = locateSimulator();
  const isOwn = ({ location }: Frame) =>
    location.startsWith(root) && (isBundled || OWN_FOLDERS.test(location.slice(root.length)));
  const frames = parseStack(error).filter(({ location }) => !location.startsWith('node:'));
  const first = frames.findIndex((frame) => !isOwn(frame));
  return first < 0 || first > MAX_OWN_FRAMES ? [] : formatFramesBefore(frames.slice(first), isOwn, /node_modules/);
}

/** The project's folder; or that of a bundle without a source map, such as the npm package's. */
function locateSimulator(): { readonly root: string; readonly isBundled: boolean } {
  const [path, rest] = (parseStack(new Error())[0]?.location ?? '').split(/sim\/engine\/contract-violation\.[jt]s/);
  return { root: path.slice(0, path.lastIndexOf('/') + 1), isBundled: rest === undefined };
}

/** @param hidden matches the locations to omit. */
function formatFramesBefore(
  frames: readonly Frame[],
  isEnd: (frame: Frame) => boolean,
  hidden: RegExp,
): readonly string[] {
  const end = frames.findIndex(isEnd);
  return frames
    .slice(0, end < 0 ? frames.length : end)
    .filter(({ location }) => !hidden.test(location))
    .map(({ name, location }) => (name === '' ? location : `${name} (${location})`));
}

interface Frame {
  readonly name: string;
  readonly location: string;
}

function parseStack({ stack = '' }: Error): readonly Frame[] {
  return stack.split('\n').flatMap(parseFrame);
}

/**
 * Parses a stack frame of V8 (`at name (location)`, `at location`), SpiderMonkey or JavaScriptCore.
 * A location may contain parentheses, as in `peerscope (1)`.
 */
function parseFrame(line: string): readonly Frame[] {
  const found =
    /^\s+at (?:async )?(.*?) \((.*:\d+:\d+)\)$/.exec(line) ??
    /^\s+at (?:async )?()(.*:\d+:\d+)$/.exec(line) ??
    /^([^@\s]*)@(.*:\d+:\d+)$/.exec(line);
  return found === null ? [] : [{ name: found[1].replace(/^Object\./, ''), location: toPath(found[2]) }];
}

/**
 * One spelling for a file URL and a path, on every platform: `C:/my work/a.ts`. This code also runs
 * in browsers, which have no `fileURLToPath`.
 */
function toPath(location: string): string {
  const [, host, path] = /^file:\/\/([^/]*)(?:\/(?=[a-z]:))?(.*)/i.exec(location) ?? [];
  if (path === undefined) return location.replaceAll('\\', '/');
  try {
    return (host && `//${host}`) + decodeURIComponent(path);
  } catch {
    return location;
  }
}
