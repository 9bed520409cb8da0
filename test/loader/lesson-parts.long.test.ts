import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { draft } from '../support/cli/small-course.ts';
import { needs } from '../support/needs.ts';

const SCENARIO = 'system: chord\nnodes: 2\nduration: 2s\n';
const END = '  - { bookmark: End, at: 1s }\n';

// In a process, since reading a pipe that has no writer would block this one.
test('a named pipe beside a lesson does not keep it from opening', async () => {
  needs('a POSIX system');
  const folder = temporaryFolder();
  writeFiles(folder, { 'first.recording': draft('title: Waiting\n  number: 1\n  part: 1', END, SCENARIO) });
  execFileSync('mkfifo', [join(folder, 'pipe.recording')]);
  const args = ['replay', '--lesson', 'first.recording', '--no-tui'];
  const { code, out } = await simProcess(args, (child) => onTestFinished(() => void child.kill('SIGKILL')), '', folder);
  expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining('Waiting') });
});
