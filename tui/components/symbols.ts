/** Symbols for what is right or wrong. Red is only for what is wrong. */
import type { Rating } from '../../session/playback/event-log.ts';
import { BAD, GOOD, MUTED, type Style, WARN } from '../screen/style.ts';

export type StyledSymbol = readonly [glyph: string, style: Style];

export const RATING_SYMBOLS: Readonly<Record<Rating, StyledSymbol>> = {
  right: ['✓', GOOD],
  wrong: ['✗', BAD],
  // A violation that the scenario expects is not shown as a success.
  shown: ['✗', WARN],
};

/** The process ended before it could answer, which is no wrong answer. */
export const NO_ANSWER: StyledSymbol = ['–', MUTED];

/** The system has no judge. */
export const UNJUDGED: StyledSymbol = ['·', MUTED];

/** A property that may be false for a while. */
export const FALSE_FOR_NOW: StyledSymbol = ['◇', MUTED];
