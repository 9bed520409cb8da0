import { describe, expect, it } from 'vitest';
import { BAD, bold, inverted, PLAIN, style, TONES } from '../../../tui/screen/style.ts';
import { getTheme } from '../../../tui/screen/theme.ts';

describe('a theme', () => {
  it('shows bold and reverse video without colours, and no colour', () => {
    const theme = getTheme('none');
    expect(theme.change(null, bold(style('bad')))).toBe('\u001b[1m');
    expect(theme.change(null, inverted(style('accent')))).toBe('\u001b[7m');
    expect(theme.change(null, PLAIN)).toBe('');
  });

  it('has nothing faint in large type', () => {
    expect(getTheme('dark', true).change(null, style('muted'))).toBe('\u001b[1m');
  });

  it('ends styles in the order opposite to their start', () => {
    const [theme, shown] = [getTheme('16'), inverted(bold(BAD))];
    expect(theme.change(null, shown)).toBe('\u001b[1m\u001b[7m\u001b[91m');
    expect(theme.change(shown, null)).toBe('\u001b[39m\u001b[27m\u001b[22m');
  });

  it('in large type is bold, but for what was faint', () => {
    const isBold = (tone: (typeof TONES)[number]) => getTheme('none', true).change(null, style(tone)) !== '';
    expect(TONES.filter((tone) => !isBold(tone))).toEqual(['faint']);
  });
});

it.each(['16', 'dark', 'light', 'neutral'] as const)('has a colour of its own for each meaning: %s', (colours) => {
  const codes = TONES.map((tone) => getTheme(colours).change(null, style(tone)));
  // Sixteen colours have no second grey.
  expect(new Set(codes).size).toBe(colours === '16' ? TONES.length - 1 : TONES.length);
});

/** WCAG's relative luminance of one of xterm's 256 colours. */
function luminance(index: number): number {
  const level = (step: number) => [0, 95, 135, 175, 215, 255][Math.floor((index - 16) / step) % 6];
  const [red, green, blue] = [36, 6, 1]
    .map((step) => (index < 232 ? level(step) : 8 + 10 * (index - 232)) / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

const BACKGROUNDS = { black: 16, 'dark grey': 234, white: 231 };

it.each([
  ['dark', 'black', 4.5],
  ['light', 'white', 4.5],
  ['neutral', 'black', 4.5],
  ['neutral', 'dark grey', 3.3],
  ['neutral', 'white', 3.3],
] as const)('the %s colours on %s have a contrast of %d, and faint lines of 3', (colours, background, least) => {
  for (const tone of TONES.filter((each) => each !== 'plain')) {
    const index = Number(/38;5;(\d+)/.exec(getTheme(colours).change(null, style(tone)))?.[1]);
    const ratio = (luminance(index) + 0.05) / (luminance(BACKGROUNDS[background]) + 0.05);
    expect(Math.max(ratio, 1 / ratio), tone).toBeGreaterThanOrEqual(tone === 'faint' ? 3 : least);
  }
});
