/** Projects inside each other. Each module here leaves a file beside itself when it is loaded. */
import { existsSync, mkdtempSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { sim } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { SCENARIO } from '../support/cli/small-course.ts';
import { plainDraft, recordDraft, withScenario } from '../support/sim/drafts.ts';

export const builtIn = recordDraft(plainDraft(SCENARIO));

export const own = withScenario(builtIn, SCENARIO.replace('greeters', 'mine'));

const PROJECT = {
  'package.json': '{ "peerscope": { "systems": "m.mjs" } }',
  'm.mjs': "import fs from 'node:fs'; fs.writeFileSync(new URL('./LOADED', import.meta.url), '');",
};

/** Runs a command in a teacher's project, or in its folder `class`. @returns whose modules were loaded. */
export async function runInProjects(
  runCommand: typeof sim,
  root: string,
  from: string,
  command: string,
  files: Readonly<Record<string, string>>,
) {
  const project = mkdtempSync(join(root, 'project-'));
  const folders = ['.', 'class', 'class/ana'];
  for (const folder of folders) writeFiles(join(project, folder), PROJECT);
  writeFiles(join(project, 'class'), { 'task.yaml': SCENARIO, ...files });
  symlinkSync('class', join(project, 'link'));
  const outcome = await runCommand(command.split(' '), { env: { INIT_CWD: join(project, from) } });
  return { ...outcome, loaded: folders.filter((folder) => existsSync(join(project, folder, 'LOADED'))) };
}
