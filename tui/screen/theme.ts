/** What tones look like. Without colours, the glyphs and words say the same. */
import type { Style, Tone } from './style.ts';

/**
 * `none` is what `NO_COLOR` asks for. `16` uses the terminal's own palette. The others have 256
 * colours, for a dark, a light and an unknown background.
 */
export type Colours = 'none' | '16' | 'dark' | 'light' | 'neutral';

export interface Theme {
  readonly colours: Colours;
  /** For projectors: more contrast, and no faint text. */
  readonly large: boolean;
  /** Symbols and lines are drawn with ASCII characters. */
  readonly ascii: boolean;
  /**
   * The escape sequences that lead from one style to the next; '' if they look the same. Null is
   * what the terminal has before and after a text.
   */
  change(from: Style | null, to: Style | null): string;
}

const DARK: Readonly<Record<Tone, string>> = {
  plain: '',
  muted: '38;5;247',
  faint: '38;5;241',
  accent: '38;5;75',
  dimmed: '38;5;67',
  good: '38;5;78',
  warn: '38;5;215',
  bad: '38;5;210',
  info: '38;5;110',
  message: '38;5;222',
};

const LIGHT: Readonly<Record<Tone, string>> = {
  plain: '',
  muted: '38;5;240',
  faint: '38;5;245',
  accent: '38;5;26',
  dimmed: '38;5;60',
  good: '38;5;29',
  warn: '38;5;130',
  bad: '38;5;124',
  info: '38;5;24',
  message: '38;5;94',
};

/** Of medium luminance, so that they can be read on black and on white. */
const NEUTRAL: Readonly<Record<Tone, string>> = {
  plain: '',
  muted: '38;5;244',
  faint: '38;5;242',
  accent: '38;5;32',
  dimmed: '38;5;103',
  good: '38;5;29',
  warn: '38;5;166',
  bad: '38;5;197',
  info: '38;5;67',
  message: '38;5;136',
};

const COLOURS_16: Readonly<Record<Tone, string>> = {
  plain: '',
  muted: '',
  faint: '90',
  accent: '94',
  dimmed: '34',
  good: '32',
  warn: '33',
  bad: '91',
  info: '36',
  message: '95',
};

const PALETTES: Readonly<Record<Colours, Readonly<Record<Tone, string>> | null>> = {
  none: null,
  '16': COLOURS_16,
  dark: DARK,
  light: LIGHT,
  neutral: NEUTRAL,
};

const themes = new Map<string, Theme>();

/** The same theme is the same object. */
export function getTheme(colours: Colours, large = false, ascii = false): Theme {
  const key = `${colours} ${large} ${ascii}`;
  return themes.getOrInsertComputed(key, () => newTheme(colours, large, ascii));
}

function newTheme(colours: Colours, large: boolean, ascii: boolean): Theme {
  const known = new Map<Style | null, Map<Style | null, string>>();
  const codesOf = (style: Style | null) => styleCodes(style, PALETTES[colours], large);
  const change = (from: Style | null, to: Style | null) =>
    known
      .getOrInsertComputed(from, () => new Map())
      .getOrInsertComputed(to, () => escapeSequence(codesOf(from), codesOf(to)));
  return { colours, large, ascii, change };
}

/** A style is switched on and off by these. */
interface Code {
  readonly on: string;
  readonly off: string;
}

function escapeSequence(from: readonly Code[], to: readonly Code[]): string {
  const ended = from.filter(({ off }) => !to.some((code) => code.off === off)).reverse();
  const begun = to.filter(({ on }) => !from.some((code) => code.on === on));
  return [...ended.map(({ off }) => off), ...begun.map(({ on }) => on)].map((code) => `\u001b[${code}m`).join('');
}

function styleCodes(
  style: Style | null,
  palette: Readonly<Record<Tone, string>> | null,
  large: boolean,
): readonly Code[] {
  if (style === null) return [];
  const tone = large ? (LARGE[style.tone] ?? style.tone) : style.tone;
  const isBold = style.bold || (large && style.tone !== 'faint');
  const codes: readonly Code[] = [
    { on: isBold ? '1' : '', off: '22' },
    { on: style.inverse ? '7' : '', off: '27' },
    { on: palette?.[tone] ?? '', off: '39' },
  ];
  return codes.filter(({ on }) => on !== '');
}

/** A projector shows no grey on black. */
const LARGE: Partial<Record<Tone, Tone>> = { faint: 'muted', muted: 'plain' };
