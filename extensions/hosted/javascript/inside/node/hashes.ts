/** Hashes and ciphers of the real Node, as objects of this realm. */
import type { Transform, TransformCallback } from 'node:stream';
import { borrow } from '../clone.ts';
import type { AnyFunction } from '../outside.ts';
import { loadStreams } from './stream.ts';

type Methods = Record<string, AnyFunction>;

const METHODS = ['update', 'digest', 'final', 'copy', 'setAAD', 'getAuthTag', 'setAuthTag', 'setAutoPadding'];
/** Each use as a stream begins with one of these. */
const STREAM_MEMBERS = 'on once addListener pipe read write end setEncoding destroy _readableState _writableState';

/** Each hash is a stream too. But few are used as one, and streams are slow to load and to make. */
const LAZY_STREAM = {};
for (const name of [...STREAM_MEMBERS.split(' '), Symbol.asyncIterator]) {
  Object.defineProperty(LAZY_STREAM, name, {
    get() {
      return Reflect.get(becomeStream(this), name);
    },
  });
}

function becomeStream(wrapper: Methods): Transform {
  const { Transform } = loadStreams();
  const stream: Transform = Object.setPrototypeOf(wrapper, Transform.prototype);
  Transform.call(stream, {
    transform(chunk, _encoding, done) {
      const output = wrapper.update(chunk);
      done(null, output === wrapper ? null : output);
    },
    flush: (done) => flush(wrapper, done),
  });
  return stream;
}

function flush(wrapper: Methods, done: TransformCallback): void {
  // A program may still ask a hash for its digest.
  const source = (wrapper.copy?.() ?? wrapper) as Methods;
  // The stream turns an exception into its event `error`.
  done(null, (source.digest ?? source.final)());
}

const callMethod = borrow((original: Methods, wrapper: Methods, name: string, args: unknown[]) => {
  const result = original[name](...args);
  if (result === original) return wrapper;
  return name === 'copy' ? wrapObject(result as object) : result;
});

export function wrapObject(original: object): object {
  const wrapper: Methods = Object.create(LAZY_STREAM);
  for (const name of METHODS)
    if (name in original) wrapper[name] = (...args) => callMethod(original as Methods, wrapper, name, args);
  return wrapper;
}
