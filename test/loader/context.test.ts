import { beforeAll, expect, test } from 'vitest';
import { copiedFolder } from '../cli/transcript.ts';
import { sim } from '../support/cli/fake-shell.ts';

const env = copiedFolder({ 'class/notes.txt': '', 'node.js': '' });
const run = (line: string) => sim(line.split(' '), { env });

beforeAll(() => run('greet.yaml --quiet --record a.recording'));

test.each([
  ['run greet.yaml --page a.html', 'web'],
  ['run greet.yaml --bin node.js', 'maelstrom'],
  ['replay a.recording --submit ana.recording --name Ana', 'grading'],
  ['replay class', 'grading'],
  ['verify class --sample 1', 'study'],
])('without its extension, `%s` is a mistake of the user, and names "%s"', async (line, extension) => {
  const { code, err } = await run(line);
  expect([code, err]).toEqual([2, expect.stringContaining(`needs the extension "${extension}"`)]);
});
