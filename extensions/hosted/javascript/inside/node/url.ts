/** The module `url`, whose classes are globals too. */
import type { URLFormatOptions } from 'node:url';
import { borrow, borrowAll, borrowClass } from '../clone.ts';
import { FOLDER, real } from '../outside.ts';
import { makeRefusal, withRefusals } from '../refusals.ts';

/** The methods of `url.Url`, which the types of Node leave out. */
interface LegacyUrl {
  parse(text: unknown, ...flags: boolean[]): LegacyUrl;
  resolveObject(relative: unknown): LegacyUrl;
  format(): string;
}

export function createUrl(): object {
  const url = real('url');
  const URL = Object.assign(borrowClass(url.URL), { createObjectURL: makeRefusal('URL.createObjectURL') });
  const RealUrl = (url as unknown as { Url: new () => LegacyUrl }).Url;
  const Url = borrowClass(RealUrl);
  // The real `url.parse` would print a deprecation warning on the simulator's terminal.
  const parse = (text: unknown, ...flags: boolean[]) => new RealUrl().parse(text, ...flags);
  // These functions of the real Node test their arguments with `instanceof`, against its own classes.
  const toText = (value: unknown) => (value instanceof Url ? RealUrl.prototype.format.call(value) : value);
  const resolveObject = (from: unknown, to: unknown) =>
    parse(toText(from), false, true).resolveObject(parse(toText(to), false, true));
  const wrappers = {
    parse: (value: unknown, ...flags: boolean[]) => (value instanceof Url ? value : parse(value, ...flags)),
    resolve: (from: unknown, to: unknown) => resolveObject(from, to).format(),
    resolveObject: (from: unknown, to: unknown) => (from ? resolveObject(from, to) : to),
    format: (value: URL | string, options?: URLFormatOptions) =>
      typeof value === 'string'
        ? parse(value).format()
        : url.format(value instanceof URL ? new url.URL(value.href) : value, options),
  };
  Url.prototype.resolve = borrow(function resolve(this: unknown, to: unknown) {
    return wrappers.resolve(this, to);
  });
  return withRefusals('url', {
    ...borrowAll({ ...url, ...wrappers }, /^[a-z]/),
    URL,
    Url,
    URLSearchParams: borrowClass(url.URLSearchParams),
    pathToFileURL: borrow((path: string, { windows = false } = {}) => {
      const { isAbsolute, join } = real('path')[windows ? 'win32' : 'posix'];
      return url.pathToFileURL(isAbsolute(path) ? path : join(FOLDER, path), { windows });
    }),
  });
}
