import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { withDigest, withoutDigest } from '../../../sim/recording/digest.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { draft, writeCourse } from '../../support/cli/small-course.ts';
import { answerTo } from '../sessions.ts';
import { compareTranscript, copiedFolder } from '../transcript.ts';

const LESSON = `peerscope-recording: 1
file: fails.yaml
moments:
  - { bookmark: Both are there, at: 3s, note: Look at the beats., look: greeter-0 }
  - { bookmark: One is gone, at: 5s, ask: Which one is gone?, choices: { peers: [greeter-0, greeter-1], right: greeter-1 }, look: greeter-1 }
`;
const env = copiedFolder({
  'homework/notes.txt': 'no recording',
  'lesson.recording': LESSON,
  'taught/lessons/missing.recording': LESSON,
  'taught/lessons/notes.txt': 'no recording',
});

/** What a class has handed in: the recording of `ann` is as it was, the others are not. */
async function handIn(): Promise<void> {
  const fileOf = (name: string) => join(env.INIT_CWD, 'homework', `${name}.recording`);
  await sim(['greet.yaml', '--quiet', '--record', 'homework/ann.recording'], { env });
  const text = readFileSync(fileOf('ann'), 'utf8');
  writeFileSync(fileOf('bob'), withDigest(withoutDigest(text.replace('at: 5s, crash', 'at: 6s, crash'))));
  writeFileSync(fileOf('cem'), text.replace('greeter-2', 'greeter-1'));
  writeFileSync(fileOf('dora'), text.slice(0, 500));
  writeFileSync(fileOf('eve'), LESSON);
  await sim(['replay', 'homework/eve.recording', '--rewrite'], { env });
  for (const name of ['ann', 'eve']) cpSync(fileOf(name), join(env.INIT_CWD, 'taught/lessons', `${name}.recording`));
}

test('replay', async () => {
  await handIn();
  await compareTranscript(`${import.meta.dirname}/testdata/replay.txt`, { env });
});

describe('a replay', async () => {
  const folder = temporaryFolder();
  const env = { INIT_CWD: folder, XDG_STATE_HOME: folder };
  const read = await writeCourse(folder, {
    wordy: draft('title: Wordy', `  - { bookmark: One, at: 1s, note: ${'x '.repeat(80)}}\n`),
  });

  test('tells its time once, unless it is quiet', async () => {
    const errOf = async (...options: string[]) => (await sim(['replay', 'wordy.recording', ...options], { env })).err;
    expect([await errOf(), await errOf('--quiet')]).toEqual([
      expect.stringMatching(/^4s of virtual time in .*\n$/),
      '',
    ]);
  });

  test('keeps its long lines under their beginnings', async () => {
    const wordy = read('wordy');
    const words = 'word '.repeat(17).trim();
    const moments = wordy.moments.map((moment) => ({ ...moment, title: words }));
    writeFiles(folder, {
      'long.recording': recordingText({ ...wordy, moments, sheet: { name: 'Ana', notes: words } }),
    });
    const lines = (await sim(['replay', 'long.recording', '--quiet'], { env })).out.split('\n');
    expect(lines.filter((line) => line.includes('word')).join('\n')).toMatchInlineSnapshot(`
      "  1s  [word word word word word word word word word word word word word word
            word word word]
      Handed in by Ana. word word word word word word word word word word word word
      word word word word word"
    `);
  });

  test.each(['--notes a', '--challenge a'])('refuses %s without a sheet', async (option) => {
    expect(await answerTo(`replay wordy.recording ${option}`, { env })).toBe(
      `! ${option.split(' ')[0]} works only with --hand-in\n[exit 2]`,
    );
  });
});
