// The walker over the transcripts of state machines. `test/README.md` describes the notation.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Driver, type Fixture } from './driver.ts';
import type { Parts } from './runs.ts';
import { parseValues } from './values.ts';

/**
 * Makes a test of each file in `testdata/transcripts/` of this folder. `-u` rewrites their outputs.
 * @param names selects the files, if the folder has several fixtures.
 */
export function testMachineTranscripts(testFolder: string, fixture: Fixture, names = /./): void {
  const folder = join(testFolder, 'testdata/transcripts');
  test.each(readdirSync(folder).filter((name) => names.test(name)))('%s', async (name) => {
    const path = join(folder, name);
    await expect(playTranscript(readFileSync(path, 'utf8'), fixture)).toMatchFileSnapshot(path);
  });
}

/** Returns the transcript with the present output below each command, indented. */
function playTranscript(transcript: string, fixture: Fixture): string {
  const definitions = readDefinitions(transcript);
  let driver: Driver | null = null;

  function run(command: string): readonly string[] {
    const [, name, options] = /^setup ?(\w*) ?(.*)$/.exec(command) ?? [];
    if (name !== undefined) {
      driver = new Driver(fixture, parseValues(options)[0] as Parts);
      return name === '' ? [] : run(`given ${name}`);
    }
    if (driver === null) throw new Error('a case begins with "setup"');
    if (!command.startsWith('given ')) return driver.run(command);
    const given = command.slice('given '.length);
    for (const each of definitions.get(given) ?? [given]) run(each);
    return [];
  }

  const lines = transcript.split('\n').flatMap((line, index) => {
    if (line.startsWith(' ')) return [];
    if (/^($|#|\||define )/.test(line)) return [line];
    try {
      return [line, ...run(line).map((output) => `  ${output}`)];
    } catch (cause) {
      throw new Error(`line ${index + 1}, "${line}": ${(cause as Error).message}`, { cause });
    }
  });
  return lines.join('\n');
}

/** `define NAME`, and its commands in the lines with `|` below. */
function readDefinitions(transcript: string): ReadonlyMap<string, readonly string[]> {
  const blocks = [...transcript.matchAll(/^define (\w+)((?:\n\| .*)+)/gm)];
  return new Map(blocks.map(([, name, body]) => [name, body.split('\n| ').slice(1)]));
}
