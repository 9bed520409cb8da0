/** The terminal's capabilities: colours, interactive redrawing, and prompts. */
import { createInterface } from 'node:readline';
import { styleText } from 'node:util';
import type { Shell, Sink } from './shell.ts';

/** Names for what colours mean; without colour each leaves the text as it is. */
export interface Palette {
  readonly heading: (text: string) => string;
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly warning: (text: string) => string;
  readonly dim: (text: string) => string;
}

/** Colour only on a terminal that has it, unless `--no-color` or NO_COLOR (no-color.org) is set. */
export function isColoured(sink: Sink, wanted: boolean, env: Shell['env']): boolean {
  const refused =
    !wanted || (env.NO_COLOR ?? '') !== '' || env.npm_config_color === '' || env.npm_config_color === 'false';
  if (refused) return false;
  // The same values as for Node's `hasColors`.
  if (env.FORCE_COLOR !== undefined) return ['', '1', '2', '3', 'true'].includes(env.FORCE_COLOR);
  return sink.isTerminal && env.TERM !== 'dumb';
}

export function paletteFor(sink: Sink, wanted: boolean, env: Shell['env']): Palette {
  const hasColours = isColoured(sink, wanted, env);
  const style = (name: Parameters<typeof styleText>[0]) => (text: string) =>
    hasColours ? styleText(name, text, { validateStream: false }) : text;
  return {
    heading: style('bold'),
    good: style('green'),
    bad: style('red'),
    warning: style('yellow'),
    dim: style('dim'),
  };
}

/**
 * The terminal for output that redraws itself, or null: CI systems keep every frame in a log, a
 * dumb terminal cannot move its cursor, and a screen reader reads everything again. Prompts still
 * work there.
 */
export function interactiveTerminal({ terminal, env }: Pick<Shell, 'terminal' | 'env'>): Shell['terminal'] {
  const isSet = (value: string | undefined) => value !== undefined && !['', '0', 'false'].includes(value);
  const isPlain = isSet(env.CI) || isSet(env.INK_SCREEN_READER) || env.TERM === 'dumb';
  return isPlain ? null : terminal;
}

/**
 * Asks on a plain line, so that the terminal's own keys and signals still work.
 * @returns the line; an empty one at the end of the input.
 */
export function ask(question: string, { stdin, stdout }: NonNullable<Shell['terminal']>): Promise<string> {
  stdout.write(question);
  const lines = createInterface({ input: stdin, terminal: false });
  return new Promise((resolve) => {
    lines.once('line', (line) => {
      resolve(line.trim());
      lines.close();
    });
    lines.once('close', () => resolve(''));
  });
}
