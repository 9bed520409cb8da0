/** The pages of `docs/` as HTML: introductions of the systems, and how to write scenarios. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { Marked, type MarkedExtension, type Tokens } from 'marked';
import { NO_SINGLE_RUN } from './contents.ts';

export interface DocPage {
  /** `docs/systems/chord`, without an extension. */
  readonly name: string;
  readonly title: string;
  readonly html: string;
}

/** @param root the project's folder. */
export function docPages(root: string): readonly DocPage[] {
  const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .map((file) => posix.join('docs', file.replaceAll('\\', '/')))
    .filter((file) => file.endsWith('.md') && !file.includes('/node_modules/'))
    .sort()
    .map((file) => renderMarkdown(file, readFileSync(join(root, file), 'utf8')));
  const moves = readMoves(join(root, 'docs/moved.txt'));
  const hints = moves
    .filter(({ from }) => !from.includes('#') && !pages.some(({ name }) => name === from))
    .map((move) => renderMovedPage(move, moves));
  return [...pages.map((page) => addMovedSections(page, moves)), ...hints];
}

/** The old and the new name of a page, or of a section: `docs/hunting#check`. */
interface Move {
  readonly from: string;
  readonly to: string;
}

function readMoves(file: string): readonly Move[] {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return [...text.matchAll(/^(\S+) (\S+)/gm)].map(([, from, to]) => ({ from, to }));
}

/** `extensions/web/browser/site/manual.tsx` at once follows the link that the URL's fragment names, or else the first. */
function renderMovedPage({ from, to }: Move, moves: readonly Move[]): DocPage {
  const title = 'This page has moved';
  const link = (id: string, target: string, text: string) =>
    `<p><a id="${id}" href="${relativeUrl(from, target)}">${text}</a></p>\n`;
  const sections = moves.flatMap((move) => {
    const [page, anchor] = move.from.split('#');
    return page === from && anchor !== undefined ? link(anchor, move.to, anchor.replaceAll('-', ' ')) : [];
  });
  return { name: from, title, html: [`<h1>${title}</h1>\n`, link('moved', to, 'Read on'), ...sections].join('') };
}

/** A page keeps a hidden link for each section that has left it, so that the section's old URL leads on too. */
function addMovedSections(page: DocPage, moves: readonly Move[]): DocPage {
  const links = moves
    .filter(({ from }) => from.startsWith(`${page.name}#`))
    .map(({ from, to }) => `<a hidden id="${from.split('#')[1]}" href="${relativeUrl(page.name, to)}"></a>\n`);
  return { ...page, html: page.html + links.join('') };
}

const relativeUrl = (from: string, to: string) => posix.relative(posix.dirname(from), to).replace(/#|$/, '.html$&');

const docLinks = (file: string): MarkedExtension => ({
  renderer: {
    link({ href, tokens }: Tokens.Link) {
      const [url, text] = [rewriteLink(href, file), this.parser.parseInline(tokens)];
      return url === null ? text : `<a href="${url}">${text}</a>`;
    },
  },
});

/** @param links says where the links of the page lead. */
export function renderMarkdown(file: string, text: string, links = docLinks(file)): DocPage {
  const marked = new Marked(links, {
    renderer: {
      heading({ tokens, depth, text }: Tokens.Heading) {
        return `<h${depth} id="${slugify(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
    },
  });
  const tokens = marked.lexer(text);
  const heading = tokens.find((token): token is Tokens.Heading => token.type === 'heading');
  return {
    name: file.replace(/\.md$/, ''),
    title: heading?.text ?? file,
    html: makeAccessible(marked.parse(text, { async: false })),
  };
}

/** Wide code and tables scroll, so the keyboard must reach them. An empty cell heads nothing. */
const makeAccessible = (html: string) =>
  html.replace(/<(pre|table)>/g, '<$1 tabindex="0">').replace(/<th( [^>]*)?><\/th>/g, '<td></td>');

/** The anchor that GitHub gives a heading. */
export const slugify = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s-]/gu, '')
    .replaceAll(' ', '-');

/** Rewrites a link to another page of the site; null for files that have no page, such as source code. */
function rewriteLink(href: string, from: string): string | null {
  const [path, fragment] = href.split('#');
  if (/^\w+:/.test(href) || path === '') return href;
  const target = posix.join(posix.dirname(from), path);
  if (!/^(docs\/.*\.md|scenarios\/.*\.yaml)$/.test(target)) return null;
  if (NO_SINGLE_RUN.test(target.replace('scenarios/', ''))) return null;
  return path.replace(/\.\w+$/, '.html') + (fragment === undefined ? '' : `#${fragment}`);
}
