/** The comments at the top of a scenario. */
export interface ScenarioHeader {
  /** All lines of the header, without their `#`. */
  readonly head: string;
  /** The text after `Shows:`, with its indented lines, as one line. Null if there is none. */
  readonly shows: string | null;
}

/** Lines for editors and parsers, not for people. */
const NOT_FOR_PEOPLE = /^(# *yaml-language-server:|%|---\s*$)/;

export function parseHeader(text: string): ScenarioHeader {
  const blocks = commentBlocks(text);
  // The first comment may be a licence.
  const lines = blocks.find((block) => block.some((line) => SHOWS.test(line))) ?? blocks[0] ?? [];
  const shows = headerSections(lines.join('\n')).find(([name]) => name === 'Shows')?.[1] ?? null;
  return { head: lines.join('\n').trim(), shows };
}

/** The sections `Shows:`, `Look at:` and `Expect:` of a header. */
export function headerSections(head: string): readonly (readonly [name: string, text: string])[] {
  const lines = head.split('\n');
  return lines.flatMap((line, index) => {
    const [, name, text] = /^ *(Shows|Look at|Expect): *(\S.*)/s.exec(line) ?? [];
    return name === undefined ? [] : [[name, [text, ...continuationLines(lines, index)].join(' ')] as const];
  });
}

const SHOWS = /^ *Shows: *\S/;

/** The comments before the content, divided by empty lines. */
function commentBlocks(text: string): readonly (readonly string[])[] {
  const blocks: string[][] = [[]];
  for (const line of text.replace(/^\uFEFF/, '').split(/\r?\n/)) {
    if (NOT_FOR_PEOPLE.test(line)) continue;
    if (line.trim() === '') blocks.push([]);
    else if (line.startsWith('#')) blocks.at(-1)?.push(line.replace(/^# ?/, '').trimEnd());
    else break;
  }
  return blocks.filter((block) => block.length > 0);
}

/** The lines after one that are indented more than it. */
function continuationLines(lines: readonly string[], first: number): readonly string[] {
  const depth = indent(lines[first]);
  const rest = lines.slice(first + 1);
  const end = rest.findIndex((line) => line.trim() === '' || indent(line) <= depth);
  return (end < 0 ? rest : rest.slice(0, end)).map((line) => line.trim());
}

function indent(line: string): number {
  return line.length - line.trimStart().length;
}
