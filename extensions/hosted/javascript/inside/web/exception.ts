/** `DOMException`, the error of the web's APIs. */
import { outside } from '../outside.ts';

export class DOMException extends Error {
  readonly #name: string;

  constructor(message = '', options: string | { name?: string; cause?: unknown } = 'Error') {
    super(message, options as ErrorOptions);
    this.#name = String(typeof options === 'object' ? options?.name : options);
  }

  override get name(): string {
    return this.#name;
  }

  get code(): number {
    return new outside.web.DOMException('', this.#name).code;
  }
}

// The constants for the codes.
Object.assign(DOMException, outside.web.DOMException);
Object.assign(DOMException.prototype, outside.web.DOMException);
