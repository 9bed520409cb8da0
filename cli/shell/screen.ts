import type { Shell } from './shell.ts';

/**
 * The terminal for what redraws itself, or null: CI systems keep every frame in a log, a dumb terminal cannot move its
 * cursor, and a screen reader reads everything again. Questions can still be asked there.
 */
export function screenOf({ terminal, env }: Pick<Shell, 'terminal' | 'env'>): Shell['terminal'] {
  const isSet = (value: string | undefined) => value !== undefined && !['', '0', 'false'].includes(value);
  const isPlain = isSet(env.CI) || isSet(env.INK_SCREEN_READER) || env.TERM === 'dumb';
  return isPlain ? null : terminal;
}
