import { createInterface } from 'node:readline';
import type { Shell } from './shell.ts';

/**
 * Asks on a plain line, so that the terminal's own keys and signals still work.
 * @returns the answer; an empty one at the end of the input.
 */
export function ask(question: string, { stdin, stdout }: NonNullable<Shell['terminal']>): Promise<string> {
  stdout.write(question);
  const lines = createInterface({ input: stdin, terminal: false });
  return new Promise((answered) => {
    lines.once('line', (line) => {
      answered(line.trim());
      lines.close();
    });
    lines.once('close', () => answered(''));
  });
}
