/**
 * Semantic styles. A picture says `bad` or `muted`, never a colour: the theme decides, and without
 * colours the glyph beside it says the same.
 */
export const TONES = [
  /** The terminal's own foreground. */
  'plain',
  'muted',
  'faint',
  /** What is selected or followed, and the keys. */
  'accent',
  /** A request in the background of a story. */
  'dimmed',
  'good',
  'warn',
  'bad',
  'info',
  /** Messages. */
  'message',
] as const;

export type Tone = (typeof TONES)[number];

export interface Style {
  readonly tone: Tone;
  readonly bold: boolean;
  /** Foreground and background exchanged: the cursor line, a badge. */
  readonly inverse: boolean;
}

/** A piece of a line: text and how it looks. */
export type Span = readonly [text: string, style: Style];

const interned = new Map<string, Style>();

/** Equal styles are the same object, so that neighbouring cells compare by reference. */
function intern(style: Style): Style {
  return interned.getOrInsert(`${style.tone} ${style.bold} ${style.inverse}`, style);
}

export const style = (tone: Tone) => intern({ tone, bold: false, inverse: false });
export const inverted = (of: Style) => intern({ ...of, inverse: true });
export const bold = (of: Style) => intern({ ...of, bold: true });

export const PLAIN = style('plain');
export const STRONG = bold(PLAIN);
export const MUTED = style('muted');
export const FAINT = style('faint');
export const ACCENT = style('accent');
export const DIMMED = style('dimmed');
export const GOOD = style('good');
export const WARN = style('warn');
export const BAD = style('bad');
export const INFO = style('info');
export const MESSAGE = style('message');
