/**
 * The start page of a user's folder, and all that its links lead to. Other pages and files are not
 * published, so a teacher's solutions can stay in the folder.
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { Token } from 'marked';
import { orNull, tryOrExplain } from '../../../loader/process/errors.ts';
import { resolveUserPath } from '../../../loader/process/user.ts';
import { readText } from '../../../loader/read.ts';
import { type DocPage, renderMarkdown } from './docs.ts';
import { NOT_PUBLIC } from './own-folder.ts';
import { isRun, locateText, type SiteContext } from './own-runs.ts';

export interface LinkedFiles {
  /** All by the names of their files in the folder. */
  readonly pages: Map<string, DocPage>;
  readonly files: Map<string, Uint8Array>;
  readonly reached: Set<string>;
}

export const isStartPage = (name: string) => name.toLowerCase() === 'readme.md';

/** Where the site has the page of a run. A lesson and its scenario often have the same name. */
export const runPath = (name: string) =>
  name.endsWith('.recording')
    ? `lessons/${name.replace(/recording$/, 'html')}`
    : `scenarios/${name.replace(/\.yaml$/, '')}.html`;

export const pagePath = (name: string) => (isStartPage(name) ? 'index.html' : `pages/${name.replace(/md$/, 'html')}`);

export const filePath = (name: string) => `files/${name}`;

export const encodePath = (path: string) => path.split('/').map(encodeURIComponent).join('/');

/** @param hasPage whether the file is a run with a page. */
export function followLinks(
  start: string | undefined,
  context: SiteContext,
  hasPage: (name: string) => boolean,
): LinkedFiles {
  const { folder, env, errors } = context;
  const linked: LinkedFiles = {
    pages: new Map(),
    files: new Map(),
    reached: new Set(start === undefined ? [] : [start]),
  };
  const sitePath = (name: string) => (hasPage(name) ? runPath : name.endsWith('.md') ? pagePath : filePath)(name);
  // The loop also gets the names that are added on the way.
  for (const name of linked.reached) {
    const file = folder.pathOf(name);
    if (!name.endsWith('.md')) {
      if (!hasPage(name))
        linked.files.set(
          name,
          tryOrExplain(file, () => readFileSync(resolveUserPath(file, env))),
        );
      continue;
    }
    const text = readText(file, env);
    const follow = (href: string): string | null => {
      const [, path, rest] = /^([^?#]*)(.*)$/s.exec(href) ?? [];
      if (path === '' || /^([a-z][\w+.-]*:|\/\/)/i.test(href)) return href;
      const target = resolveLink(path, name, folder.names);
      if (target === undefined) {
        errors.push(`${locateText(href, file, text)}: ${href}: ${NOT_PUBLIC}`);
        return null;
      }
      // An invalid run is reported already. A study has no page either, and is linked as a file.
      if (isRun(target) && errors.some((each) => each.startsWith(`${folder.pathOf(target)}:`)) && !hasPage(target))
        return null;
      linked.reached.add(target);
      return encodePath(posix.relative(posix.dirname(sitePath(name)), sitePath(target))) + rest;
    };
    linked.pages.set(name, renderMarkdown(name, text, { walkTokens: (token) => redirect(token, follow) }));
  }
  return linked;
}

/** As on GitHub, `/` is the folder itself, and a link to a folder leads to its README. */
function resolveLink(path: string, from: string, names: readonly string[]): string | undefined {
  const decoded = orNull(() => decodeURIComponent(path)) ?? path;
  const target = posix.join(decoded.startsWith('/') ? '.' : posix.dirname(from), decoded);
  return [target, posix.join(target, 'README.md')].find((name) => names.includes(name));
}

/** Rewrites the URLs in a token. A link without a target becomes its text. */
function redirect(token: Token, follow: (href: string) => string | null): void {
  if (token.type === 'link' || token.type === 'image') {
    const href = follow(token.href);
    Object.assign(token, href === null ? { type: 'text' } : { href });
  } else if (token.type === 'html') {
    // A comment may have notes for the teacher, and links to them.
    token.text = (token.text as string)
      .replace(/<!--.*?-->/gs, '')
      .replace(/(\s(?:href|src)=)(["'])(.*?)\2/g, (_, key, quote, href) => {
        const url = follow(href);
        return url === null ? '' : `${key}${quote}${url.replaceAll("'", '%27')}${quote}`;
      });
  }
}
