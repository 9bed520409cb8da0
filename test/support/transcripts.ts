/**
 * Transcripts: text files with questions and answers that a person can read.
 *
 *     # A line for the reader.
 *     | system: greeters        what the questions are about, for example a scenario
 *     > report                  a question; its answer follows, indented
 *
 * `npm run generate FILE` writes the answers again; read the difference.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';

type Answers = (question: string) => readonly string[];

/**
 * Makes a test of each transcript in a folder.
 * @param about called with each block of lines with `|`; it returns a function that answers.
 */
export function testTranscripts(folder: string, about: (text: string) => Answers): void {
  it.each(readdirSync(folder))('%s', async (name) => {
    const path = resolve(folder, name);
    await expect(answered(readFileSync(path, 'utf8'), about)).toMatchFileSnapshot(path);
  });
}

function answered(transcript: string, about: (text: string) => Answers): string {
  const lines: string[] = [];
  let block = '';
  let answers: Answers | null = null;
  for (const line of transcript.split('\n')) {
    if (line.startsWith('|')) {
      if (block === '' && lines.at(-1)?.startsWith('#') === false) lines.push('');
      block += `${line.slice(2)}\n`;
      lines.push(line);
    } else if (line.startsWith('#')) {
      if (lines.length > 0) lines.push('');
      lines.push(line);
    } else if (line.startsWith('> ')) {
      if (block !== '' || answers === null) answers = about(block);
      block = '';
      lines.push('', line, ...answers(line.slice(2)).map((each) => `  ${each}`.trimEnd()));
    }
  }
  return `${lines.join('\n')}\n`;
}
