/** The modules `readline` and `readline/promises`, for input that is no terminal. */

import type { Readable, Writable } from 'node:stream';
import { getNowUs } from '../clock.ts';
import { makeRefusals } from '../refusals.ts';
import { TextDecoder } from '../web/encoding.ts';
import { type Abortable, waitAbortably } from './abortable.ts';
import { EventEmitter } from './emitter.ts';
import { createError } from './errors.ts';
import { addAbortListener, on } from './events.ts';

interface Options extends Abortable {
  readonly input: Readable;
  readonly output?: Writable | undefined;
  readonly prompt?: string;
  readonly crlfDelay?: number;
}

class Interface extends EventEmitter {
  readonly input: Readable;
  readonly output: Writable | undefined;
  readonly terminal = false;
  readonly columns = Infinity;
  readonly crlfDelay: number;
  closed = false;
  paused = false;
  /** When the last chunk came, if it ended with a carriage return. */
  #returnAtUs: number | null = null;
  #prompt: string;
  /** The start of a line whose end has not come yet. */
  #rest = '';
  /** Gets the next line in place of the listeners. */
  #onAnswer: ((line: string) => void) | null = null;
  #lines: AsyncGenerator<unknown> | undefined;
  readonly #decoder = new TextDecoder('utf-8', { ignoreBOM: true });

  constructor({ input, output, prompt = '> ', crlfDelay = 0, signal }: Options) {
    super();
    this.input = input;
    this.output = output;
    this.#prompt = prompt;
    this.crlfDelay = Math.max(100, crlfDelay);
    input.on('data', this.#onData).on('end', this.#onEnd).on('error', this.#onError).resume();
    if (signal) addAbortListener(signal, () => this.close());
  }

  readonly #onError = (error: unknown) => this.emit('error', error);

  readonly #onData = (chunk: string | Uint8Array) => {
    const text = typeof chunk === 'string' ? chunk : this.#decoder.decode(chunk, { stream: true });
    const followsReturn = this.#returnAtUs !== null && getNowUs() - this.#returnAtUs <= this.crlfDelay * 1000;
    this.#returnAtUs = text.endsWith('\r') ? getNowUs() : null;
    const lines = (this.#rest + (followsReturn ? text.replace(/^\n/, '') : text)).split(/\r\n?|\n/);
    this.#rest = lines.pop()!;
    for (const line of lines) this.#onLine(line);
  };

  readonly #onEnd = () => {
    if (this.#rest !== '') this.#onLine(this.#rest);
    this.close();
  };

  #onLine(line: string): void {
    const onAnswer = this.#onAnswer;
    this.#onAnswer = null;
    if (onAnswer === null) this.emit('line', line);
    else onAnswer(line);
  }

  /** With a callback as in `readline`, without one as in `readline/promises`. */
  question(query: string, ...rest: unknown[]): Promise<string> | undefined {
    const callback = rest.find((argument) => typeof argument === 'function') as ((line: string) => void) | undefined;
    const options: Abortable = rest.find((argument) => typeof argument === 'object') ?? {};
    if (callback === undefined) return waitAbortably(options, (resolve) => this.#ask(query, resolve));
    if (options.signal?.aborted) return undefined;
    const cancel = this.#ask(query, callback);
    if (options.signal) addAbortListener(options.signal, cancel);
    return undefined;
  }

  /** @returns what cancels the question. */
  #ask(query: string, onAnswer: (line: string) => void): () => void {
    if (this.closed) throw createError(Error, 'ERR_USE_AFTER_CLOSE', 'the readline interface is closed');
    this.#onAnswer ??= onAnswer;
    this.output?.write(query);
    this.resume();
    return () => {
      if (this.#onAnswer === onAnswer) this.#onAnswer = null;
    };
  }

  write(data: string): void {
    this.resume().#onData(data);
  }

  getPrompt(): string {
    return this.#prompt;
  }

  setPrompt(prompt: string): void {
    this.#prompt = prompt;
  }

  prompt(): void {
    this.output?.write(this.#prompt);
    this.resume();
  }

  pause(): this {
    return this.#setFlow('pause');
  }

  resume(): this {
    return this.#setFlow('resume');
  }

  #setFlow(change: 'pause' | 'resume'): this {
    if (this.paused === (change === 'pause')) return this;
    this.input[change]();
    this.paused = !this.paused;
    this.emit(change);
    return this;
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.pause().input.off('error', this.#onError).off('data', this.#onData).off('end', this.#onEnd);
    this.emit('close');
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.asyncIterator](): AsyncGenerator<unknown> {
    this.#lines ??= (async function* (events) {
      for await (const [line] of events) yield line;
    })(on(this, 'line', { close: ['close'] }));
    return this.#lines;
  }
}

// These edit a line in a terminal.
Object.assign(Interface.prototype, makeRefusals('readline.Interface', 'clearLine getCursorPos setupHistoryManager'));

export const readline = {
  Interface,
  createInterface: (first: Options | Readable, output?: Writable) =>
    new Interface('input' in first ? first : { input: first, output }),
};
