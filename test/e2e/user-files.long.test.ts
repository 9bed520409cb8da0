/** No command replaces or deletes a file of the user, under any name that it writes. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createProgram } from '../../cli/program.ts';
import { systems } from '../../protocols/registry.ts';
import { sim, withShell } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { isFull } from '../support/long.ts';

const root = temporaryFolder();
const COURSE = join(import.meta.dirname, '../../docs/examples/course');
const RING = 'system: chord\nduration: 1s\nnodes: 3\nworkload: { lookup: { rate: 9/s } }\n';
const INPUTS = {
  'ring.yaml': RING,
  'fails.yaml': `${RING}faults: [{ at: 100ms, crash: any }]\nexpect: { ideal ring: always }\n`,
  'sweep.yaml': 'study: Why?\nscenario: [ring.yaml, fails.yaml]\nrepeat: 1\nmeasure: lookups latency cdf\n',
  'node.cjs': 'JSON.parse("no JSON");',
  keys: 'q\n',
};

/** Commands before a `;` only prepare the last one. */
const QUICK = [
  'run ring.yaml --record a --trace b --junit c --histogram d --requests e --gauges f',
  'export ring.yaml --perfetto a --shiviz b --mermaid c',
  'replay course/lookup.recording --submit a.recording --name Ana',
  'study sweep.yaml --workers 1',
];
const SLOW = [
  'run ring.yaml --keys keys --record a --cast b',
  'shrink fails.yaml --events 100',
  'shrink fails.yaml --events 100 --out a',
  'run ring.yaml --page a',
  'page ring.yaml --out a',
  'replay course --grades a',
  'study sweep.yaml --workers 1 --shard 1/2',
  'study sweep.yaml --workers 1 --shard 1/1 --out part; study merge part --out all',
  'hunt fails.yaml --seeds 1 --workers 1 --pages',
  'live ring.yaml --record a',
  'maelstrom test -w echo --bin node.cjs --time-limit 1',
  'web course --build site',
  'new project --for study',
];
const WRITE_NOTHING = ['list', 'why', 'verify', 'diff', 'check', 'worker', 'schema', 'live console'];

const listFiles = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => statSync(join(folder, name)).isFile());

test.each(isFull ? [...QUICK, ...SLOW] : QUICK)(
  "`peerscope %s` does not overwrite a user's file that has the name of an output",
  async (line) => {
    const folder = mkdtempSync(join(root, 'home-'));
    writeFiles(folder, INPUTS);
    cpSync(COURSE, join(folder, 'course'), { recursive: true });
    const run = (command: string) => sim(command.split(' '), { env: { INIT_CWD: folder }, systems });
    const [command, preparation] = line.split('; ').reverse();
    if (preparation !== undefined) await run(preparation);
    const inputs = listFiles(folder);
    const listOutputs = () => listFiles(folder).filter((name) => !inputs.includes(name));
    const { err } = await run(command);
    const names = listOutputs();
    expect(names, err).not.toEqual([]);
    // One name at a time, since the refusal for one file would also protect all others.
    for (const name of names) {
      for (const output of listOutputs()) rmSync(join(folder, output));
      writeFiles(folder, { [name]: 'mine' });
      const { code } = await run(command);
      expect(readFileSync(join(folder, name), 'utf8'), name).toBe('mine');
      if (code === 2) expect(listOutputs(), 'a refusal comes before any output').toEqual([name]);
      else expect([0, 1], name).toContain(code);
    }
  },
  300_000,
);

/** Such as `peerscope study merge`. */
const listCommands = (command, name = 'peerscope'): readonly string[] => [
  name,
  ...command.commands.flatMap((each) => listCommands(each, `${name} ${each.name()}`)),
];

test("each command that writes files has a test that it does not overwrite a user's files", async () => {
  const { result } = await withShell((shell) => listCommands(createProgram(shell, () => {})));
  const known = [...QUICK, ...SLOW, ...WRITE_NOTHING].flatMap((line) => line.split('; '));
  const untested = result.filter((name) => !known.some((line) => `peerscope ${line}`.startsWith(name)));
  expect(untested).toEqual([]);
});
