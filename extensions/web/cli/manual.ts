/**
 * The navigation around a page of the manual. Its order is that of the index page, `docs/README.md`:
 * each second-level heading is a part, and the first link of each list item or table row is a page.
 */
import { posix } from 'node:path';
import { Marked, type Token, type Tokens } from 'marked';
import { escapeHtml } from '../../../sim/base/escape.ts';
import { slugify } from './docs.ts';

export const INDEX_PAGE = 'docs/README';

export interface ManualPart {
  readonly title: string;
  readonly pages: readonly ListedPage[];
}

interface ListedPage {
  /** `docs/systems/chord`, without an extension. */
  readonly name: string;
  readonly title: string;
}

export function parseIndex(markdown: string): readonly ManualPart[] {
  const parts: { readonly title: string; readonly pages: ListedPage[] }[] = [];
  const listed = new Set<string>();
  for (const token of new Marked().lexer(markdown)) {
    if (token.type === 'heading' && token.depth === 2) parts.push({ title: token.text, pages: [] });
    for (const page of listEntries(token).flatMap(findPage)) {
      if (parts.length === 0 || listed.has(page.name)) continue;
      parts[parts.length - 1].pages.push(page);
      listed.add(page.name);
    }
  }
  return parts.filter(({ pages }) => pages.length > 0);
}

/** The tokens of each item of a list, or of each row of a table. */
function listEntries(token: Token): readonly (readonly Token[])[] {
  if (token.type === 'list') return (token as Tokens.List).items.map(({ tokens }) => tokens);
  if (token.type === 'table') return (token as Tokens.Table).rows.map((row) => row.flatMap(({ tokens }) => tokens));
  return [];
}

const flatten = (token: Token): readonly Token[] => [
  token,
  ...('tokens' in token ? (token.tokens ?? []).flatMap(flatten) : []),
];

function findPage(tokens: readonly Token[]): readonly ListedPage[] {
  const link = tokens.flatMap(flatten).find((token): token is Tokens.Link => token.type === 'link');
  const name = /^(docs\/[^:]+)\.md$/.exec(posix.join('docs', link?.href ?? ''))?.[1];
  return link === undefined || name === undefined ? [] : [{ name, title: link.text.replace(/[*`]/g, '') }];
}

/** The text of a page, with its part above it, its neighbours below it, and the contents beside it. */
export function addNavigation(name: string, html: string, parts: readonly ManualPart[]): string {
  const link = ({ name: to, title }: ListedPage, attributes = '', fragment = '') =>
    `<a href="${posix.relative(posix.dirname(name), to)}.html${fragment}"${attributes}>${escapeHtml(title)}</a>`;
  const isCurrent = (page: ListedPage) => page.name === name;
  const part = parts.find(({ pages }) => pages.some(isCurrent));
  const trail = [
    link({ name: INDEX_PAGE, title: 'Manual' }),
    ...(part === undefined ? [] : [link({ name: INDEX_PAGE, title: part.title }, '', `#${slugify(part.title)}`)]),
  ];
  const order = [{ name: INDEX_PAGE, title: 'Contents' }, ...parts.flatMap(({ pages }) => pages)];
  const position = order.findIndex(isCurrent);
  const neighbours = [
    position > 0 ? link(order[position - 1], ' rel="prev"') : '',
    position >= 0 && position + 1 < order.length ? link(order[position + 1], ' rel="next"') : '',
  ].join('');
  const contents = parts.map((each) => {
    const items = each.pages.map((page) => `<li>${link(page, isCurrent(page) ? ' aria-current="page"' : '')}</li>`);
    const summary = `<summary>${escapeHtml(each.title)}</summary>`;
    return `<details${each === part ? ' open' : ''}>${summary}<ul>${items.join('')}</ul></details>`;
  });
  return `<div class="manual">
${name === INDEX_PAGE ? '' : `<nav class="trail" aria-label="Breadcrumb">${trail.join(' › ')}</nav>`}
<main class="text">${html}</main>
${neighbours === '' ? '' : `<nav class="neighbours" aria-label="Previous and next page">${neighbours}</nav>`}
<nav class="parts" aria-label="Contents of the manual">${contents.join('\n')}</nav>
</div>`;
}
