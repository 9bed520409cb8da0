/**
 * Frames of a terminal as one animated SVG. A piece of text that stays for several frames is written
 * once, which keeps the file small. A viewer that does not animate shows the last frame.
 */
import { escapeHtml } from '../../sim/base/escape.ts';
import type { Size } from '../../tui/screen/surface.ts';

export interface TimedFrame {
  /** With the escape sequences of the dark theme. */
  readonly rows: readonly string[];
  readonly ms: number;
}

/** In pixels. */
const [CELL_WIDTH, CELL_HEIGHT, MARGIN] = [8, 16, 8];
const [BACKGROUND, FOREGROUND] = ['#14161a', '#dddddd'];

export function animateFrames(frames: readonly TimedFrame[], { columns, rows }: Size): string {
  const starts = frames.map((_, index) => frames.slice(0, index).reduce((sum, { ms }) => sum + ms, 0));
  const totalMs = frames.reduce((sum, { ms }) => sum + ms, 0);
  const shareAt = (frame: number) => Number(((starts[frame] ?? totalMs) / totalMs).toFixed(3));
  const groups = groupByLifetime(frames.map((frame) => new Set(frame.rows.flatMap(drawRow)))).map(
    ({ from, until, shapes }) => {
      const content = mergeDots(shapes).join('');
      if (from === 0 && until === frames.length) return content;
      const timing = `keyTimes="0;${shareAt(from)};${shareAt(until)}" dur="${totalMs / 1000}s" repeatCount="indefinite"`;
      const animation = `<animate attributeName="opacity" values="0;1;0" calcMode="discrete" ${timing}/>`;
      return `<g opacity="${Number(until === frames.length)}">${animation}${content}</g>`;
    },
  );
  const [width, height] = [columns * CELL_WIDTH + 2 * MARGIN, rows * CELL_HEIGHT + 2 * MARGIN];
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">
<title>The Peerscope dashboard in a terminal</title>
<style>text{font:13px 'DejaVu Sans Mono',Menlo,Consolas,monospace;white-space:pre}.b{font-weight:bold}path{stroke-width:2;stroke-linecap:round}</style>
<rect width="${width}" height="${height}" rx="6" fill="${BACKGROUND}"/>
<g fill="${FOREGROUND}" transform="translate(${MARGIN} ${MARGIN})">
${groups.join('\n')}
</g>
</svg>
`;
}

/** The shapes that appear in the same frame, and disappear in the same frame. */
function groupByLifetime(frames: readonly ReadonlySet<string>[]) {
  const groups = new Map<string, { from: number; until: number; shapes: string[] }>();
  for (const [from, shapes] of frames.entries()) {
    for (const shape of shapes) {
      if (frames[from - 1]?.has(shape)) continue;
      let until = from + 1;
      while (frames[until]?.has(shape)) until++;
      groups.getOrInsert(`${from} ${until}`, { from, until, shapes: [] }).shapes.push(shape);
    }
  }
  return [...groups.values()];
}

/** One path for all dots of a colour. */
function mergeDots(shapes: readonly string[]): readonly string[] {
  const paths = new Map<string, string>();
  const others = shapes.filter((shape) => {
    const [, colour, path] = /^<path stroke="(.*)" d="(.*)"\/>$/.exec(shape) ?? [];
    if (colour !== undefined) paths.set(colour, (paths.get(colour) ?? '') + path);
    return colour === undefined;
  });
  return [...others, ...[...paths].map(([colour, path]) => drawPath(colour, path))];
}

const drawPath = (colour: string, path: string) => `<path stroke="${colour}" d="${path}"/>`;

interface Pen {
  colour: string;
  isBold: boolean;
  isInverse: boolean;
}

/** Words, lines and single symbols: each is placed by itself, so that any font keeps the grid. */
const PIECES = /[!-~]+( [!-~]+)*|([─━┄])\2*|\S/g;

function drawRow(row: string, line: number): readonly string[] {
  const pen: Pen = { colour: FOREGROUND, isBold: false, isInverse: false };
  const shapes: string[] = [];
  let column = 0;
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one
  for (const [, code, text = ''] of row.matchAll(/\u001b\[([\d;]*)m|([^\u001b]+)/g)) {
    if (code !== undefined) applyCode(code, pen);
    const [x, y] = [column * CELL_WIDTH, line * CELL_HEIGHT];
    if (pen.isInverse && text !== '') {
      const box = `<rect x="${x}" y="${y}" width="${text.length * CELL_WIDTH}" height="${CELL_HEIGHT}" fill="${pen.colour}"/>`;
      shapes.push(box + drawText(text, x, y, { ...pen, colour: BACKGROUND }));
    } else {
      for (const { 0: piece, index } of text.matchAll(PIECES))
        shapes.push((/[\u2800-\u28ff]/.test(piece) ? drawBraille : drawText)(piece, x + index * CELL_WIDTH, y, pen));
    }
    column += text.length;
  }
  return shapes;
}

function applyCode(code: string, pen: Pen): void {
  if (code === '1' || code === '22') pen.isBold = code === '1';
  else if (code === '7' || code === '27') pen.isInverse = code === '7';
  else pen.colour = code.startsWith('38;5;') ? paletteColour(Number(code.slice(5))) : FOREGROUND;
}

/** Of the 256 colours of xterm: a cube of 6 × 6 × 6 from 16 on, and greys from 232 on. */
function paletteColour(index: number): string {
  const level = (step: number) => (step === 0 ? 0 : 55 + 40 * step);
  const parts = [36, 6, 1].map((unit) =>
    index >= 232 ? 8 + 10 * (index - 232) : level(Math.floor((index - 16) / unit) % 6),
  );
  return `#${Uint8Array.from(parts).toHex()}`;
}

function drawText(text: string, x: number, y: number, { colour, isBold }: Pen): string {
  const attributes = [
    `x="${x}" y="${y + 12}"`,
    text.length > 1 && `textLength="${text.length * CELL_WIDTH}"`,
    colour !== FOREGROUND && `fill="${colour}"`,
    isBold && 'class="b"',
  ];
  return `<text ${attributes.filter(Boolean).join(' ')}>${escapeHtml(text)}</text>`;
}

/** The column and row of each bit of a Braille character. Many fonts lack these characters. */
const DOTS = [
  [0, 0],
  [0, 1],
  [0, 2],
  [1, 0],
  [1, 1],
  [1, 2],
  [0, 3],
  [1, 3],
];

function drawBraille(character: string, x: number, y: number, { colour }: Pen): string {
  const set = DOTS.filter((_, bit) => (character.charCodeAt(0) >> bit) & 1);
  return drawPath(colour, set.map(([column, row]) => `M${x + 2 + 4 * column} ${y + 2 + 4 * row}h0`).join(''));
}
