/** The module `url`, whose classes are globals too. */
import type { URLFormatOptions } from 'node:url';
import { borrow, borrowAll, borrowClass } from '../clone.ts';
import { FOLDER, real } from '../outside.ts';
import { makeRefusal, withRefusals } from '../refusals.ts';

export function createUrl(): object {
  const url = real('url');
  const URL = Object.assign(borrowClass(url.URL), { createObjectURL: makeRefusal('URL.createObjectURL') });
  const Url = borrowClass((url as unknown as { Url: new () => object }).Url);
  // These functions of the real Node test their arguments with `instanceof`, against its own classes.
  const toText = (value: unknown) => (value instanceof Url ? url.format(value) : (value as string));
  const wrappers = {
    parse: (value: unknown, ...flags: [boolean, boolean]) =>
      value instanceof Url ? value : url.parse(value as string, ...flags),
    resolve: (from: unknown, to: unknown) => url.resolve(toText(from), toText(to)),
    format: (value: URL, options?: URLFormatOptions) =>
      url.format(value instanceof URL ? new url.URL(value.href) : value, options),
  };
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
