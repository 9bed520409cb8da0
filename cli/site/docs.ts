/** The pages of `docs/` as HTML: introductions of the systems, and how to write scenarios. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { Marked, type MarkedExtension, type Tokens } from 'marked';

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
    .filter((file) => file.endsWith('.md'))
    .sort()
    .map((file) => renderMarkdown(file, readFileSync(join(root, file), 'utf8')));
  // Each line has a page's old path and its new one.
  const list = join(root, 'docs/moved.txt');
  const moved = existsSync(list) ? [...readFileSync(list, 'utf8').matchAll(/^(\S+) (\S+)/gm)] : [];
  const hints = moved
    .filter(([, from]) => !pages.some(({ name }) => name === from))
    .map(([, from, to]) =>
      renderMarkdown(`${from}.md`, `# This page has moved\n\n[Read on](${posix.relative(posix.dirname(from), to)}.md)`),
    );
  return [...pages, ...hints];
}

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
    html: marked.parse(text, { async: false }),
  };
}

/** The anchor that GitHub gives a heading. */
const slugify = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s-]/gu, '')
    .replaceAll(' ', '-');

/** Rewrites a link to another page of the site; null for source files, which the site lacks. */
function rewriteLink(href: string, from: string): string | null {
  const [path, fragment] = href.split('#');
  if (/^\w+:/.test(href) || path === '') return href;
  const target = posix.join(posix.dirname(from), path);
  if (!/^(docs\/.*\.md|scenarios\/.*\.yaml)$/.test(target)) return null;
  return path.replace(/\.\w+$/, '.html') + (fragment === undefined ? '' : `#${fragment}`);
}
