/** What the generated pages of `docs/reference/` share. */

export const GENERATED = '<!-- Generated from the code. To update it: npm run generate e2e/docs -->';

export const code = (text: string) => `\`${text}\``;

/** Plain text as Markdown: code spans stay, and a path of the manual becomes a link. */
export function formatText(text: string): string {
  return text
    .replace(/`[^`]*`|[<*]/g, (found) => (found.length > 1 ? found : `\\${found}`))
    .replace(/docs\/([\w/-]+\.md)/g, '[$&](../$1)');
}

/** Empty if there are no rows. */
export function formatTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

/** Joins the blocks that are not empty. */
export const joinBlocks = (...blocks: readonly string[]) => blocks.filter((block) => block !== '').join('\n\n');
