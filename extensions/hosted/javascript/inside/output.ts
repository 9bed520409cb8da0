/** What a process writes during a step. A module has no stdout: all that it prints is log. */
import { hasEnded } from './ending.ts';
import { outside, real } from './outside.ts';

/** Collects complete lines. */
class Lines {
  complete: string[] = [];
  private rest = '';
  /** A character may be split between two writes. */
  private decoder: InstanceType<typeof TextDecoder> | undefined;

  write(data: string | Uint8Array): void {
    const parts = (this.rest + (typeof data === 'string' ? data : this.decode(data))).split('\n');
    this.rest = parts.pop()!;
    for (const line of parts) this.complete.push(line.endsWith('\r') ? line.slice(0, -1) : line);
  }

  take(withRest: boolean): string[] {
    if (withRest && this.rest !== '') this.complete.push(this.rest);
    if (withRest) this.rest = '';
    return this.complete.splice(0);
  }

  private decode(bytes: Uint8Array): string {
    this.decoder ??= new (real('util').TextDecoder)();
    return this.decoder.decode(bytes, { stream: true });
  }
}

const stdout = new Lines();
const stderr = new Lines();

export function write(descriptor: number, data: string | Uint8Array): void {
  if (!hasEnded()) (descriptor === 1 && outside.kind === 'script' ? stdout : stderr).write(data);
}

/** For the host of a module. */
export function writeLine(line: string): void {
  if (!hasEnded()) stdout.complete.push(line);
}

export const countLines = (): number => stdout.complete.length + stderr.complete.length;

/** An unfinished line of stdout waits for its end, as it would in a pipe. One of the log does not. */
export function takeOutput(): { readonly lines: string[]; readonly log: string[] } {
  return { lines: stdout.take(hasEnded()), log: stderr.take(true) };
}
