/** Each command, flag and exit code of earlier versions still exists. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createProgram, reportError } from '../../cli/program.ts';
import type { EndSignal } from '../../cli/shell/shell.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { systems } from '../../protocols/registry.ts';
import { inShell, sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { commandsIn } from './commands.ts';
import { differences } from './compare.ts';
import { OLD, runIn, textOf } from './support.ts';

const folder = temporaryFolder();
const scenario = join(OLD, 'scenarios/supernode.yaml');

test('each command takes the same arguments and flags', async () => {
  await inShell(async (shell) => {
    const now = commandsIn(createProgram(shell, () => {}));
    const found = differences(JSON.parse(textOf('commands.json')), now);
    // A first argument that may be left out is an addition.
    const changed = found.filter((each) => !each.endsWith('.arguments: was "", is "optional"'));
    // A corrected result: a hunt begins with seed 0, the scenario as written. With `version: 0.4.0` it begins with 1.
    // `shrink` has a budget of events, so its default time limit is longer.
    expect(changed.toSorted()).toEqual([
      'peerscope hunt.options.--from: was "value, or 1", is "value"',
      'peerscope shrink.options.--seconds: was "value, or 60", is "value, or 600"',
    ]);
    return 0;
  });
});

test.each([
  ['list', '--all'],
  ['study', '--force'],
  ['study merge', '--force'],
])('`%s` still has the switch %s, which came with version 0.10.0', async (command, option) => {
  await inShell(async (shell) => {
    expect(commandsIn(createProgram(shell, () => {}))[`peerscope ${command}`].options[option]).toBe('switch');
    return 0;
  });
});

test.each(['0.4.0', '0.5.0', '0.6.0', '0.8.0', '0.9.0'])(
  'each command still accepts the options that it had in version %s',
  async (version) => {
    await inShell(async (shell) => {
      const now = commandsIn(createProgram(shell, () => {}));
      // Lines such as `run: --seed <seed>` and `hidden, old: run|replay --script <file>`.
      const lines = textOf(`../${version}/lists/options.txt`)
        .replaceAll('(all):', 'global:')
        .replace(/^hidden, old: (\S+)/gm, '$1:')
        .trimEnd()
        .split('\n');
      const missing = lines.filter((line) => {
        const [, commands, option, value] = /^(.*): (?:-\w, )?(\S+) ?(.*)$/.exec(line) ?? [];
        if (option === '--help') return false; // Commander adds it to each command.
        return commands.split('|').some((command) => {
          const takes = now[command === 'global' ? 'peerscope' : `peerscope ${command}`]?.options[option];
          const choices = /\{(.*)\}$/.exec(value)?.[1].split(',') ?? [];
          return (
            takes === undefined ||
            choices.some((choice) => !takes.includes(choice)) ||
            (takes === 'switch') !== (value === '')
          );
        });
      });
      expect(missing).toEqual([]);
      return 0;
    });
  },
);

test('npm starts it by the same names', () => {
  const names = ({ bin = {}, scripts = {}, exports = {} }) => [bin, scripts, exports].map((each) => Object.keys(each));
  const old = [['peerscope'], ['sim', 'start', 'web', 'test', 'papers'], ['.', './protocol', './test', './systems']];
  expect(differences(old, names(packageJson))).toEqual([]);
});

/** Code 4, for missing runs of a study, is in `test/extensions/study/cli`: it takes a while. */
describe('the exit code', () => {
  const fails = 'expect=[{ finds wrong: { at least: 100% } }]';

  test.each([
    [0, 'all expectations hold', [scenario]],
    [0, 'help', ['--help']],
    [1, 'an expectation failed', [scenario, '--set', fails]],
    [2, 'an unknown flag', [scenario, '--sed', '7']],
    [2, 'no such file', ['none.yaml']],
    [3, 'a run differs from its recording', ['replay', join(OLD, '../0.1.0/chord-churn.recording')]],
  ])('%i: %s', async (expected, _, args) => {
    expect((await runIn(folder, ...args)).code).toBe(expected);
  });

  test('70: a bug in Peerscope', async () => {
    expect((await inShell(async (shell) => reportError(new Error('a bug'), shell))).code).toBe(70);
  });

  test.each<[number, EndSignal]>([
    [130, 'SIGINT'],
    [143, 'SIGTERM'],
  ])('%i: ended by %s', async (expected, name) => {
    const { code } = await sim([scenario, '--quiet', '--set', 'duration=10h'], {
      systems,
      signal: { name, afterTurns: 1 },
    });
    expect(code).toBe(expected);
  });
});
