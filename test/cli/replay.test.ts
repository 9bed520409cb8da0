import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';
import { withDigest, withoutDigest } from '../../sim/recording/digest.ts';
import { sim } from '../support/cli/fake-shell.ts';
import { compareTranscript, copiedFolder } from './transcript.ts';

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

it('replay', async () => {
  await handIn();
  await compareTranscript('replay.txt', { env });
});
