/** Downloads, and exports of the picture as SVG and PNG. */
import { escapeText } from '../../../sim/base/escape.ts';
import type { Size } from './components/zoom.ts';

export function download(name: string, content: Blob): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

interface Drawing extends Size {
  readonly text: string;
}

/** A self-contained copy of an SVG element, with the colours and the font. */
function serializeDrawing(selector: string): Drawing | null {
  const drawing = document.querySelector<SVGSVGElement>(selector);
  if (drawing === null) return null;
  const copy = drawing.cloneNode(true) as SVGSVGElement;
  const own = drawing.getBoundingClientRect();
  addMessages(drawing, copy, own);
  const { width, height } = drawing.id === 'picture' ? addPanes(copy, own) : own;
  copy.setAttribute('width', String(width));
  copy.setAttribute('height', String(height));
  const style = createShape('style', {});
  style.textContent = `${readStyles()}
svg{background:var(--ground);font-family:${getComputedStyle(drawing).fontFamily}}`;
  copy.prepend(style);
  const { ground } = document.documentElement.dataset;
  if (ground !== undefined) copy.dataset.ground = ground;
  // Labels have users' text, and XML has no way to write most control characters.
  return { text: escapeText(new XMLSerializer().serializeToString(copy)), width, height };
}

/** An HTML file has its styles in an element, and a site links to them. */
function readStyles(): string {
  const inline = document.querySelector('style')?.textContent;
  return inline ?? [...document.styleSheets[0].cssRules].map(({ cssText }) => cssText).join('\n');
}

/** Messages in flight are on a canvas above the picture. */
function addMessages(drawing: SVGSVGElement, copy: SVGSVGElement, { width, height }: Size): void {
  const canvas = drawing.parentElement?.querySelector('canvas');
  if (canvas == null) return;
  copy.append(createShape('image', { href: canvas.toDataURL(), width, height }));
}

/** Adds what the page shows below or beside the picture. @returns the new size. */
function addPanes(copy: SVGSVGElement, { width, height }: Size): Size {
  const beside = document.querySelector('.file-table.beside');
  if (beside !== null) {
    copy.append(copyPane(beside, width, 0));
    const pane = measurePane(beside);
    width += pane.width;
    height = Math.max(height, pane.height);
  }
  const below = document.querySelector('.close-up, .file-table.below');
  if (below !== null) {
    copy.append(copyPane(below, 0, height));
    height += measurePane(below).height;
  }
  if (document.querySelector('.legend.exported') !== null) height = addLegend(copy, width, height);
  copy.setAttribute('viewBox', `0 0 ${width} ${height}`);
  return { width, height };
}

/** With what is scrolled out of sight. */
function measurePane(element: Element): DOMRect {
  const { x, y, width, height } = element.getBoundingClientRect();
  const { scrollLeft, scrollTop, scrollHeight } = element;
  return new DOMRect(x - scrollLeft, y - scrollTop, width, Math.max(height, scrollHeight));
}

/** The texts of a pane are HTML, which an SVG file cannot have. */
function copyPane(element: Element, left: number, top: number): SVGElement {
  const { x, y, width, height } = measurePane(element);
  // Its coordinates are those of the window.
  const pane = createShape('svg', { x: left, y: top, width, height, viewBox: `${x} ${y} ${width} ${height}` });
  pane.append(createShape('rect', { x, y, width, height, fill: 'var(--ground)' }));
  for (const drawing of element.querySelectorAll('svg')) {
    const place = drawing.getBoundingClientRect();
    const group = createShape('g', { class: element.className, transform: `translate(${place.x} ${place.y})` });
    group.append(...drawing.cloneNode(true).childNodes);
    pane.append(group);
  }
  for (const text of element.querySelectorAll('h2, p, table')) pane.append(...copyWords(text));
  return pane;
}

/** The element's text as SVG, with each word where the browser has put it. */
function copyWords(element: Element): readonly SVGElement[] {
  const { color: fill, fontSize, fontWeight } = getComputedStyle(element);
  const style = { fill, 'font-size': fontSize, 'font-weight': fontWeight, 'dominant-baseline': 'central' };
  const range = document.createRange();
  return [...element.childNodes].flatMap((node) => {
    if (node instanceof Element) return copyWords(node);
    return [...(node.textContent ?? '').matchAll(/\S+/g)].map(({ 0: word, index }) => {
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      const { x, y, height } = range.getBoundingClientRect();
      const text = createShape('text', { x, y: y + height / 2, ...style });
      text.textContent = word;
      return text;
    });
  });
}

function createShape(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const shape = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) shape.setAttribute(key, String(value));
  return shape;
}

/** In pixels. `letter` is a generous width of one. */
const LEGEND = { margin: 12, symbol: 26, row: 26, letter: 8 };

/** Copies the legend of the page below the picture. @returns the new height. */
function addLegend(copy: SVGSVGElement, width: number, top: number): number {
  let [x, y] = [LEGEND.margin, top];
  for (const entry of document.querySelectorAll('.legend.exported li')) {
    if (getComputedStyle(entry).display === 'none') continue;
    const length = LEGEND.symbol + LEGEND.letter * entry.textContent.length + LEGEND.margin;
    if (x + length > width) [x, y] = [LEGEND.margin, y + LEGEND.row];
    const group = createShape('g', { transform: `translate(${x} ${y})` });
    const text = createShape('text', { x: LEGEND.symbol, y: 15, fill: 'var(--text)', 'font-size': 14 });
    text.textContent = entry.lastChild?.textContent ?? '';
    group.append(entry.children[0].cloneNode(true), text);
    copy.append(group);
    x += length;
  }
  return y + LEGEND.row;
}

export function saveSvg(selector: string, name: string): void {
  const drawing = serializeDrawing(selector);
  if (drawing !== null) download(name, new Blob([drawing.text], { type: 'image/svg+xml' }));
}

export async function savePng(name: string): Promise<void> {
  download(name, await renderPng('#picture'));
}

export function copyPicture(): Promise<void> {
  return navigator.clipboard.write([new ClipboardItem({ 'image/png': renderPng('#picture') })]);
}

/** Twice as large as on the screen, so that it is sharp on paper. */
async function renderPng(selector: string): Promise<Blob> {
  const drawing = serializeDrawing(selector);
  if (drawing === null) throw new Error('There is no picture.');
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(drawing.text)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = 2 * drawing.width;
  canvas.height = 2 * drawing.height;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((content) => (content === null ? reject(new Error('The picture is too large.')) : resolve(content)));
  });
}
