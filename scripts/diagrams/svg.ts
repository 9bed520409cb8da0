/** A sequence diagram as SVG, which both a code host and the manual's site can show without a script. */

import { ARROWS, LOST, type Statement } from '../../extensions/export/mermaid.ts';
import { escapeHtml } from '../../sim/base/escape.ts';
import { SECOND } from '../../sim/base/time.ts';

/** In pixels. The times stand left of the first lane. */
const [WIDTH, FIRST_LANE, LAST_LANE, ROW_HEIGHT, CHARACTER_WIDTH] = [800, 130, 730, 30, 6.6];

const STYLE = `text{font:13px Helvetica,Arial,sans-serif;fill:#14212b;text-anchor:middle}
.lane{font-weight:bold;font-size:15px}.time{fill:#5b6b78;text-anchor:end}
.message{stroke:#fff;stroke-width:4;paint-order:stroke}path{fill:none;stroke-width:1.5}`;

/** @param rows have the numbers of lanes as their `processes`. */
export function drawSequence(lanes: readonly string[], rows: readonly Statement[]): string {
  const xs = lanes.map((_, lane) => Math.round(FIRST_LANE + ((LAST_LANE - FIRST_LANE) * lane) / (lanes.length - 1)));
  const height = ROW_HEIGHT * (rows.length + 2);
  const lifelines = lanes.map(
    (name, lane) =>
      `${drawText(name, xs[lane], 22, 'lane')}<path stroke="#c5ced6" d="M${xs[lane]} 30V${height - 10}"/>`,
  );
  const events = rows.map((row, index) => {
    const y = ROW_HEIGHT * (index + 2);
    const [from = WIDTH / 2, to] = row.processes.map((lane) => xs[lane]);
    const time = drawText(`${(row.us / SECOND).toFixed(2)} s`, 56, y, 'time');
    return time + (to === undefined ? drawNote(row.text, from, y) : drawMessage(row, from, to, y));
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}">
<title>The messages between ${lanes.join(', ')}</title>
<style>${STYLE}</style>
<rect width="${WIDTH}" height="${height}" rx="6" fill="#fff"/>
${[...lifelines, ...events].join('\n')}
</svg>
`;
}

/** A response is dashed, and a lost message is red. */
function drawMessage({ arrow, text }: Statement, from: number, to: number, y: number): string {
  const stroke = `stroke="${arrow === LOST ? '#c4291c' : '#0b5cd5'}"`;
  const back = 8 * Math.sign(from - to);
  const line = `<path ${stroke}${arrow === ARROWS.reply ? ' stroke-dasharray="5 3"' : ''} d="M${from} ${y}H${to}"/>`;
  const head = `<path ${stroke} d="M${to + back} ${y - 4}L${to} ${y}l${back} 4"/>`;
  return drawText(text, (from + to) / 2, y - 7, 'message') + line + head;
}

function drawNote(text: string, x: number, y: number): string {
  const width = Math.round(CHARACTER_WIDTH * text.length) + 22;
  const left = Math.max(64, Math.min(WIDTH - 4 - width, x - width / 2));
  const box = `<rect x="${left}" y="${y - 17}" width="${width}" height="22" rx="4" fill="#fdf0cf"/>`;
  return box + drawText(text, left + width / 2, y - 2, 'note');
}

const drawText = (text: string, x: number, y: number, kind: string) =>
  `<text class="${kind}" x="${x}" y="${y}">${escapeHtml(text)}</text>`;
