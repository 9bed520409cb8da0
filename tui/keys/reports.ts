/**
 * Between the keys, a terminal sends reports: of the mouse, and of its background colour. Ink would
 * take parts of them for keys, so they are removed before it reads the input.
 */

const [ESC, BEL] = ['\u001b', '\u0007'];

/** OSC 11. A terminal that does not know it stays silent. */
export const ASK_BACKGROUND = `${ESC}]11;?${BEL}`;

const COLOUR = '[rg\\da-fA-F:/]*';
const REPORT = new RegExp(
  `${ESC}(?:\\[<[\\d;]*[Mm]|\\[M(?:[^${ESC}]{3}|[^${ESC}]*(?=${ESC}))|\\]11;${COLOUR}(?:${BEL}|${ESC}\\\\))`,
  'g',
);
/** The start of a report whose rest is in the next chunk. A shorter one may be keys. */
const UNFINISHED = new RegExp(`${ESC}(?:\\[<[\\d;]*|\\[M[^${ESC}]{0,2}|\\](?:11?|11;${COLOUR}${ESC}?))$`);

/** The same stream, but `read` returns only keys. */
export function withoutReports(stdin: NodeJS.ReadStream, onReport: (report: string) => void): NodeJS.ReadStream {
  let unfinished = '';
  const read = () => {
    const chunk = stdin.read();
    if (chunk === null) return null;
    const input = unfinished + chunk;
    unfinished = UNFINISHED.exec(input)?.[0] ?? '';
    const complete = input.slice(0, input.length - unfinished.length);
    for (const report of complete.match(REPORT) ?? []) onReport(report);
    return complete.replace(REPORT, '');
  };
  return new Proxy(stdin, {
    get(target, name) {
      const value = name === 'read' ? read : Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/** Reads `rgb:ffff/ffff/dddd`, with one to four digits for each channel; null for another report. */
export function parseBackground(report: string): 'dark' | 'light' | null {
  const channels = /\]11;rgba?:(\w+)\/(\w+)\/(\w+)/.exec(report)?.slice(1);
  if (channels === undefined) return null;
  const [red, green, blue] = channels.map((digits) => Number.parseInt(digits, 16) / (16 ** digits.length - 1));
  const luma = 0.299 * red + 0.587 * green + 0.114 * blue;
  return luma > 0.5 ? 'light' : 'dark';
}
