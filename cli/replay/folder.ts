/**
 * `replay <folder>`: checks all recordings and pages in a folder, such as what a class has handed in.
 * Each gets a line: whether it is the same run, what was changed in it, and what was noted.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { formatDuration } from '../../sim/index.ts';
import { bookmarksOf, injectionsOf, type Recording } from '../../sim/recording/recording.ts';
import { Replay } from '../../sim/recording/replay.ts';
import { visible } from '../../sim/visible.ts';
import { loadRecorded } from '../load/recorded.ts';
import { guarded } from '../run/drive.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { fromUser } from '../shell/user.ts';

const SLICE = 20_000;

export async function replayFolder(folder: string, shell: Shell): Promise<ExitCode> {
  const names = readdirSync(fromUser(folder, shell.env)).filter((name) => /\.(recording|rec|html)$/.test(name));
  if (names.length === 0) throw new InputError(`${folder}: there is no recording or page in this folder`);
  const codes: ExitCode[] = [];
  for (const name of names.sort()) {
    const { code, text } = await checked(join(folder, name), shell);
    codes.push(code);
    shell.out.write(`${visible(name)}: ${text}\n`);
  }
  return codes.find((code) => code !== EXIT.ok) ?? EXIT.ok;
}

async function checked(file: string, shell: Shell): Promise<{ readonly code: ExitCode; readonly text: string }> {
  try {
    const { recording, plan } = await loadRecorded(file, shell);
    const played = guarded({ seed: plan.seed }, file, () => new Replay(recording, plan));
    while (!played.finished) {
      played.play(SLICE);
      await shell.turn();
    }
    const { divergence } = played;
    if (divergence === null) return { code: EXIT.ok, text: `the same run, ${doneIn(recording)}` };
    return { code: EXIT.diverged, text: `differs from event ${divergence.differs} on; ${doneIn(recording)}` };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { code: EXIT.wrongInput, text: error.message.split('\n')[0].replace(`${file}: `, '') };
  }
}

function doneIn(recording: Recording): string {
  const changed = injectionsOf(recording).map(({ label, us }) => `${label} at ${formatDuration(us)}`);
  const noted = bookmarksOf(recording).map(({ title }) => title);
  return [
    changed.length === 0 ? 'nothing changed' : `changed: ${changed.join(', ')}`,
    ...(noted.length === 0 ? [] : [`noted: ${noted.join(', ')}`]),
  ]
    .map(visible)
    .join('; ');
}
