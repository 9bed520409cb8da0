/**
 * Each command that writes, as a real process, meets each mishap just as it begins to write. No file
 * of the user may be lost, and no incomplete file may have a final name.
 */
import { type ChildProcess, execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { simProcess } from '../support/cli/as-process.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { eventually } from '../support/eventually.ts';
import { isFull, sample } from '../support/long.ts';
import { needs } from '../support/needs.ts';
import { root } from '../support/repository.ts';

const LESSON = readFileSync(join(root, 'docs/examples/course/lookup.recording'), 'utf8');
const RING = 'system: chord\nnodes: 3\nduration: 2s\n';
const DRAFT = `peerscope-recording: 1\nmoments: []\nscenario: ${JSON.stringify(RING)}\n`;
const INPUTS = {
  'ring.yaml': RING,
  'long.yaml': 'system: chord\nnodes: 8\nduration: 2m\nworkload: { lookup: 5/s }\n',
  'failing.yaml': `${RING}script: [{ at: 1s, crash: n1 }]\nexpect: { ideal ring: always }\n`,
  'lookup.yaml': readFileSync(join(root, 'docs/examples/course/lookup.yaml'), 'utf8'),
  'homework/lookup.recording': LESSON,
  'quit.keys': 'at 1s\nq\n',
  'save.keys': 'at 1s\ns\ntype n1\nenter\nx\nc\nw\nctrl+u\ntype b.yaml\nenter\nesc\nq\n',
  'node.cjs': 'JSON.parse("no JSON");',
};

interface Command {
  readonly line: string;
  readonly outputs: readonly string[];
  /** The write before which the mishap happens: a pattern for the file's name and text. Default: the first write. */
  readonly at?: string;
  /** How it comes to replace a file. A `numbered` output takes a free name, and `never` refuses. Default: `--force`. */
  readonly replaces?: 'its input' | 'numbered' | 'never';
  /** It handles Ctrl-C at that moment, and completes the file, which matches this. */
  readonly completes?: RegExp;
  /** It shows this also if its files fail. */
  readonly prints?: RegExp;
  /** The exit code if a file fails. Default: 2. */
  readonly failure?: number;
}

const COMMANDS: readonly Command[] = [
  {
    line: 'long.yaml --quiet --trace t.ndjson --record r.recording --requests r.csv --gauges g.csv --histogram h.csv --junit j.xml',
    outputs: ['t.ndjson', 'r.recording', 'r.csv', 'g.csv', 'h.csv', 'j.xml'],
    at: '^t\\.ndjson',
    prints: /fingerprint/,
  },
  { line: 'ring.yaml failing.yaml --junit j.xml', outputs: ['j.xml'], prints: /2 scenarios/ },
  { line: 'ring.yaml --quiet --page p.html', outputs: ['p.html'], prints: /fingerprint/ },
  { line: 'replay d.recording --rewrite', outputs: ['d.recording'], replaces: 'its input' },
  { line: 'ring.yaml --keys quit.keys --cast c.cast --record r.recording', outputs: ['c.cast', 'r.recording'] },
  // The dashboard tells on its screen that a branch was not saved.
  { line: 'ring.yaml --keys save.keys --cast /dev/null', outputs: ['b.yaml'], replaces: 'never', failure: 0 },
  { line: 'shrink failing.yaml --events 1000 --out s.yaml', outputs: ['s.yaml'], prints: /Violation of/ },
  { line: 'page ring.yaml --out p.html', outputs: ['p.html'] },
  { line: 'export ring.yaml --perfetto p.json --shiviz s.txt', outputs: ['p.json', 's.txt'] },
  { line: 'new n.yaml --starter chord', outputs: ['n.yaml'], replaces: 'never' },
  {
    line: 'hunt failing.yaml --seeds 1 --workers 1 --out found',
    outputs: ['found/chord-ideal-ring.yaml'],
    at: 'Found: by a hunt',
    replaces: 'numbered',
    completes: /^expect:/m,
    prints: /ideal ring/,
  },
  {
    line: 'study ring.yaml --repeat 2 --measure lookups --workers 1 --out study',
    outputs: ['study/results.csv'],
    at: '^results\\.csv',
  },
  { line: 'replay homework/lookup.recording --submit s.recording --name Ana', outputs: ['s.recording'] },
  { line: 'replay homework --grades g.csv', outputs: ['g.csv'], prints: /lookup\.recording/ },
  {
    line: 'live ring.yaml --no-multicast --set nodes=2 --record r.recording',
    outputs: ['r.recording'],
    at: '^r\\.recording.*\\n(?!peerscope-recording)',
    prints: /fingerprint/,
  },
  {
    line: 'maelstrom test -w echo --bin node.cjs --time-limit 1 --out found --json',
    outputs: ['found/echo-no-crash.yaml'],
    replaces: 'numbered',
    prints: /"valid": false/,
  },
  { line: 'new own --for study', outputs: ['own/package.json', 'own/study.yaml'], replaces: 'never' },
  // A site takes many seconds.
  ...(isFull ? [{ line: 'web homework --build site', outputs: ['site/index.html'] }] : []),
];

const parent = realpathSync(temporaryFolder());
const PAUSE = `--require ${JSON.stringify(join(import.meta.dirname, 'testdata/pause-at-write.cjs'))}`;
const MINE = 'my own text\n';

const fill = ({ outputs }: Command, text: string | null) => Object.fromEntries(outputs.map((name) => [name, text]));

/** Runs a command, and lets the mishap happen while it is held. @param overOld whether it is told to replace files, if it can. */
async function runWith(command: Command, overOld: boolean, mishap: (child: ChildProcess, folder: string) => void) {
  needs('Linux');
  const { line, outputs, at = '', replaces } = command;
  const base = mkdtempSync(join(parent, 'case-'));
  const folder = join(base, 'user');
  const isForced = overOld && replaces === undefined;
  const old = replaces === 'its input' ? DRAFT : isForced ? 'an old result\n' : null;
  writeFiles(base, { pause: at });
  writeFiles(folder, { ...INPUTS, ...(old !== null && fill(command, old)) });
  const during = async (child: ChildProcess) => {
    onTestFinished(() => void child.kill('SIGKILL'));
    await eventually('it writes or ends', () => existsSync(join(base, 'paused')) || child.exitCode !== null);
    if (child.exitCode === null) mishap(child, folder);
    writeFiles(base, { go: '' });
  };
  const outcome = await simProcess([...line.split(' '), ...(isForced ? ['--force'] : [])], during, PAUSE, folder);
  expect(existsSync(join(base, 'paused')), outcome.err).toBe(true);
  const read = (name: string) => (existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : null);
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return {
    ...outcome,
    before: fill(command, old),
    after: Object.fromEntries(outputs.map((name) => [name, read(name)])),
    names: names.filter((name) => statSync(join(folder, name)).isFile()),
  };
}

async function expectWritesOfUserToStay(command: Command, overOld: boolean): Promise<void> {
  const { code, out, after, names } = await runWith(command, overOld, (_, folder) =>
    writeFiles(folder, fill(command, MINE)),
  );
  expect(after).toEqual(fill(command, MINE));
  expect(names.filter((name) => name.endsWith('.part'))).toEqual([]);
  expect(code).toBe(command.replaces === 'numbered' ? 1 : (command.failure ?? 2));
  // The result of a run is not lost either.
  if (command.prints === undefined) return;
  expect(out).toMatch(command.prints);
  expect(names).toEqual(expect.arrayContaining(command.outputs.map((name) => name.replace('.', '-2.'))));
}

const MISHAPS: Readonly<Record<string, (command: Command) => Promise<void>>> = {
  async 'Ctrl-C leaves the old files'(command) {
    const { code, before, after } = await runWith(command, true, (child) => child.kill('SIGINT'));
    expect(after).toEqual(command.completes ? fill(command, expect.stringMatching(command.completes)) : before);
    if (command.completes === undefined) expect([null, 130]).toContain(code);
  },
  async 'a kill leaves nothing under a final name'(command) {
    const { before, after } = await runWith(command, false, (child) => child.kill('SIGKILL'));
    expect(after).toEqual(before);
  },
  async 'a full disk leaves the old files, and the report'(command) {
    // The system refuses a write beyond this size, as on a disk that is full.
    const fillDisk = ({ pid }: ChildProcess) => execFileSync('prlimit', [`-p${pid}`, '--fsize=5:']);
    const { code, out, err, before, after } = await runWith(command, true, fillDisk);
    expect(after).toEqual(before);
    expect(code, err).toBe(command.failure ?? 2);
    expect(out).toMatch(command.prints ?? '');
  },
  'a file that appears meanwhile stays': (command) => expectWritesOfUserToStay(command, false),
  'an edit meanwhile stays, also with --force': (command) => expectWritesOfUserToStay(command, true),
};

describe.each(Object.keys(MISHAPS))('%s', (mishap) => {
  const commands = sample(COMMANDS, mishap, Object.keys(MISHAPS));
  test.each(commands.map((command) => [command.line, command] as const))('%s', (_, command) =>
    MISHAPS[mishap](command),
  );
});
