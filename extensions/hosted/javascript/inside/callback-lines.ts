/**
 * Only for the replay that explains a failure: reports which of the user's callbacks run in a step.
 * A function does not know its line, but its text is in one of the files, whose lines are as written.
 */
import type { CallSource } from '../../module/lines.ts';
import { EventEmitter } from './node/emitter.ts';
import { writeLine } from './output.ts';
import { outside } from './outside.ts';

const frames = new Map<string, string | null>();

/** Null for a function of a package or of Peerscope, and for a text that occurs twice. */
function findFrame(text: string): string | null {
  const found = outside.files
    .filter(({ name }) => !name.startsWith('node_modules/'))
    .flatMap(({ name, code }) => {
      const [before, ...rest] = code.split(text);
      return rest.map(() => `${name}:${before.split('\n').length}`);
    });
  return found.length === 1 ? found[0] : null;
}

/** @param name what the callback handles. */
export function reportCallback(name: string, callback: unknown): void {
  if (typeof callback !== 'function') return;
  const text = Function.prototype.toString.call(callback);
  const frame = frames.getOrInsertComputed(text, findFrame);
  const source: CallSource = { kind: 'source', effect: 'handle', stack: `\n    at ${name} (${frame})` };
  if (frame !== null) writeLine(JSON.stringify(source));
}

/** From now on, reports the listeners of all events, such as those of sockets. */
export function reportListeners(): void {
  const { emit, listeners } = EventEmitter.prototype;
  EventEmitter.prototype.emit = function (name, ...args) {
    for (const listener of listeners.call(this, name)) reportCallback(`on('${String(name)}')`, listener);
    return emit.call(this, name, ...args);
  };
}
