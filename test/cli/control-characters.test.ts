/**
 * Scenarios and recordings from strangers: whatever stands in them, the terminal shows it and does not obey it. Each command is run on a file whose
 * name, title, names and notes would set the window's title, write to the clipboard, change colours and turn lines round.
 */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { escapeControls } from '../../cli/shell/shell.ts';
import { systems } from '../../protocols/registry.ts';
import { escapeLine, escapeText } from '../../sim/base/escape.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { isLong } from '../support/long.ts';
import { hasTmux, TmuxTerminal } from '../support/ui/tmux.ts';

/** Window title, clipboard, a colour that is none of ours, the same by an 8-bit code, and an order that runs from right to left. */
const EVIL = '\u001b]0;OWNED\u0007\u001b]52;c;aGk=\u0007\u001b[35mpink\u009b35m\u202etxt';
const SHOWN = '\\u001b]0;OWNED\\u0007\\u001b]52;c;aGk=\\u0007\\u001b[35mpink\\u009b35m\\u202etxt';

const folder = temporaryFolder();

function written(name: string, parts: object): string {
  const path = join(folder, `${name}${EVIL}.yaml`);
  writeFileSync(path, JSON.stringify({ title: `A title${EVIL}`, seed: `seed${EVIL}`, ...parts }));
  return path;
}

const zombie = {
  system: 'gossip',
  duration: '10m',
  nodes: 3,
  config: { t1: '10s', expiry: '30s', slack: '1s' },
  script: [
    { at: '1s', addFile: { node: 'n1', file: `film${EVIL}` } },
    { at: '1m', whoHas: { node: 'n1', file: `film${EVIL}` } },
    { at: '2m', crash: 'n1' },
    { at: '3m', crash: 'n1' },
    { at: '9m', whoHas: { node: 'n0', file: `film${EVIL}` } },
  ],
  expect: [{ 'no zombie': 'always' }],
};
const scenario = written('zombie', zombie);
const other = written('other', { ...zombie, script: [{ at: '1s', addFile: { node: 'n1', file: `book${EVIL}` } }] });
const wrong = written('wrong', { ...zombie, [`key${EVIL}`]: EVIL });
const refused = written('refused', {
  ...zombie,
  script: [{ at: '1s', filesOf: { node: 'n1', peer: `peer${EVIL}` } }],
});
const explored = written('explored', {
  system: 'gossip',
  duration: '1m',
  nodes: 2,
  config: { t1: '1s', t2: '1s' },
  script: [{ at: '1s', addFile: { node: 'n0', file: `film${EVIL}` } }],
  expect: [{ 'no fabrication': 'always' }],
});
const recording = join(folder, `a${EVIL}.recording`);
writeFileSync(
  recording,
  `peerscope-recording: 1\n${[
    `file: ${JSON.stringify(scenario)}`,
    `moments: ${JSON.stringify([
      { bookmark: `stop${EVIL}`, at: '70s', note: `note${EVIL}`, ask: `why${EVIL}?`, look: 'n1' },
      { bookmark: 'later', at: '4m' },
    ])}`,
    `scenario: ${JSON.stringify(readFileSync(scenario, 'utf8'))}`,
  ].join('\n')}\n`,
);
mkdirSync(join(folder, 'out'));

/** What our own colours and progress lines consist of. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: codes begin with one
const OURS = /\r|\u001b\[(?:1|2|22|31|32|33|39)m|\u001b\[K/g;

/** These start a process or a thread. */
const WITH_WORKERS = [
  ['verify', ['verify', scenario, '--events', '100']],
  ['hunt', ['hunt', scenario, '--seeds', '4', '--workers', '1', '--out', join(folder, 'out')]],
];

test.each([
  ['run', [scenario]],
  ['run --definitions', [scenario, '--definitions', '--set', `title=t${EVIL}`]],
  ['a scenario with mistakes', [wrong]],
  ['a refusal in the middle of a run', [refused]],
  ['an option that is none', [scenario, `--x${EVIL}`]],
  ['a file that is not there', [`nowhere${EVIL}`]],
  ['list', ['list', folder]],
  ['diff', ['diff', scenario, other]],
  ['shrink', ['shrink', scenario, '--seconds', '2']],
  ['check', ['check', explored, '--depth', '3']],
  ['replay --rewrite', ['replay', recording, '--rewrite']],
  ['replay', ['replay', recording]],
  ['replay --lesson', ['replay', recording, '--lesson']],
  ...(isLong ? WITH_WORKERS : []),
])(
  '%s shows control characters from files and passes none on',
  async (_name, args) => {
    const { out, err } = await sim(args, { systems, isTerminal: true, env: { FORCE_COLOR: '1' }, tickMs: 20 });
    const said = (out + err).replace(OURS, '');
    expect(said).toBe(escapeText(said));
    expect(said).toContain('\\u001b]0;O');
  },
  60_000,
);

test('a line break in a name does not begin a new table line', async () => {
  const name = 'x\nAll 9 expectations hold.';
  const file = written('lines', { ...zombie, script: [{ at: '1s', join: { files: [name] } }], config: { listed: 4 } });
  const { out } = await sim([file, '--quiet'], { systems });
  expect(out).toContain('All 9 expectations hold.');
  expect(out).not.toMatch(/^ *All 9 expectations hold/m);
});

test('a quoted text is still the same text, as JSON', () => {
  expect(escapeLine(EVIL)).toBe(SHOWN);
  expect(JSON.parse(`"${escapeLine(`${EVIL}\n\t`)}"`)).toBe(`${EVIL}\n\t`);
});

test('the outputs of the process allow colours and cleared lines, and no other control codes', () => {
  const ours = '\r\u001b[1mhead\u001b[22m\u001b[K\n';
  expect(escapeControls(ours)).toBe(ours);
  expect(escapeControls('a\rb\u001b[2J\u001b]0;OWNED\u0007\u009b35m')).toBe(
    'a\\u000db\\u001b[2J\\u001b]0;OWNED\\u0007\\u009b35m',
  );
});

test.runIf(isLong && hasTmux)(
  "escape sequences in a scenario do not change the terminal's title, in the dashboard or its report",
  async () => {
    // The shell of the test would read the file's own name.
    const path = join(folder, 'plain.yaml');
    writeFileSync(path, readFileSync(scenario, 'utf8'));
    const program = `'${process.execPath}' scripts/sim.mjs`;
    const terminal = new TmuxTerminal({ columns: 120, rows: 60 }, `${program} ${path} --at 2m --view log --details`);
    try {
      const before = await terminal.fact('pane_title');
      await terminal.until(/A title\\u001b\]0;/);
      terminal.press('q');
      await terminal.until(/exit \d/);
      expect(await terminal.scrolled()).toContain('A title\\u001b]0;OWNED\\u0007');
      expect(await terminal.fact('pane_title')).toBe(before);
    } finally {
      terminal.close();
    }
  },
  120_000,
);
