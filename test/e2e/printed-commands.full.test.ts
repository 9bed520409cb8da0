/** Each command that a report prints works when it is pasted into a shell, and runs the same code. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { stopProcesses } from '../../extensions/hosted/processes.ts';
import { programPath } from '../extensions/maelstrom/harness.ts';
import { command } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';

afterAll(stopProcesses);

const system = (name: string) => `import { defineMachine, defineSystem } from 'peerscope/protocol';
export const ${name} = defineSystem({
  name: '${name}',
  roles: { node: defineMachine({ start: () => ({}) }) },
  properties: { up: { description: 'All are up.', check: (world) => world.alive(0) && world.alive(1) } },
});`;
const crash = (name: string, property: string) =>
  `system: ${name}\nnodes: 2\nduration: 3s\nfaults: [{ at: 1s, crash: any }]\nexpect: [{ ${property} }]\n`;

const FILES = {
  'my raft.mjs': system('raft'),
  'my raft.yaml': crash('raft', 'up: always'),
  'my ring.yaml': crash('chord', 'ideal ring: always'),
  // A project's system may have the name of one in the gallery.
  'project.mjs': system('payments'),
  'project.yaml': crash('payments', 'up: always'),
};
const PROJECT = { 'package.json': '{ "peerscope": { "systems": "project.mjs" } }' };

const OUT = `--out "Ana's findings, in a folder with a name that is too long for one line"`;
const reportsOf = (run: string) => [run, `hunt ${run} --seeds 1 --workers 1 ${OUT}`];
const PROGRAM = `--bin '${programPath('unique-ids')}' 'counts alone'`;

/** The kind of code, its name in a report, and the commands to begin with. */
const KINDS = [
  ['a built-in system', null, reportsOf("'my ring.yaml'")],
  ['the gallery', 'famous/paid-twice/payments.ts', reportsOf('famous/paid-twice')],
  ['a module', 'my raft.mjs', reportsOf("'my raft.yaml' --systems 'my raft.mjs' --set 'duration=4s'")],
  [
    'a program',
    programPath('unique-ids'),
    [`maelstrom test -w unique-ids --node-count 2 --time-limit 2 ${OUT} ${PROGRAM}`],
  ],
] as const;

describe.each([
  // Only the gallery is found in another way without a project.
  ['a clone', './peerscope', {}, KINDS],
  ['a project', 'peerscope', PROJECT, [...KINDS, ["the project's module", 'project.mjs', reportsOf('project.yaml')]]],
])('in %s', (_, program, files, kinds) => {
  const folder = join(temporaryFolder(), 'work');
  writeFiles(folder, { ...FILES, ...files });
  const printed = new RegExp(`(?<=\\s${program} ).*`, 'g');

  /** Runs the line, and each new command that it prints. @returns how many commands that were. */
  async function paste(line: string, name: string | null, seen = new Set([line])): Promise<number> {
    const words = execFileSync('sh', ['-c', `printf '%s\\n' ${line}`], { encoding: 'utf8' })
      .trimEnd()
      .split('\n');
    const { code, out, err } = await command(words, {
      env: { INIT_CWD: folder, PEERSCOPE_COMMAND: program },
      tickMs: 0,
    });
    const hasVerdict = !['why', 'shrink', 'page'].includes(words[0]);
    expect(code, `${line}\n${err}`).toBeLessThanOrEqual(hasVerdict ? 1 : 0);
    if (hasVerdict && name !== null) expect(out, line).toContain(name);
    // A failure that has recurred comes with commands again.
    if (hasVerdict) expect(out.match(printed), line).not.toBeNull();
    for (const next of out.match(printed) ?? []) if (!seen.has(next)) await paste(next, name, seen.add(next));
    return seen.size;
  }

  test.each(kinds)('with %s', async (_, name, lines) => {
    for (const line of lines) expect(await paste(line, name)).toBeGreaterThan(1);
  });
});
