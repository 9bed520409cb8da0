import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isAmong } from '../../../../cli/files/target.ts';
import { loadGoProgram } from '../../../../extensions/hosted/go/index.ts';
import type { Program } from '../../../../extensions/hosted/program.ts';
import { getInputs, withInputs } from '../../../../loader/inputs.ts';
import { drive, hasGo, writeProject } from '../../support/languages.ts';

const COMMANDS = join(import.meta.dirname, 'testdata/commands.go');

describe.skipIf(!hasGo())('a Go program', () => {
  let loaded: Program | undefined;
  const load = () => {
    loaded ??= loadGoProgram(COMMANDS, ['an argument']);
    return loaded;
  };

  test.each([
    ['größe ✓', ['100 größe ✓']],
    ['args', ['100 [an argument]']],
    ['sleep', [expect.stringMatching(/^210[01] woke after 2s$/)]],
    ['timeout', [expect.stringMatching(/^110[01] context deadline exceeded$/)]],
    ['times', ['100 distinct: true']],
  ])('gets the line %j, and responds in virtual time', (input, lines) => {
    expect(drive(load(), [input])).toMatchObject({ lines, exit: null });
  });

  test.each(['random', 'map', 'select', 'now', 'pid'])('repeats %s for the same seed only', (command) => {
    const [first, again, other] = [1, 1, 2].map((seed) => drive(load(), [command], { seed }).lines);
    expect(again).toEqual(first);
    expect(other).not.toEqual(first);
  });

  test('logs to stderr even where it names a file', () => {
    expect(drive(load(), ['log']).log).toEqual([expect.stringContaining('node.log is not written'), 'logged']);
  });

  test.each([
    ['panic', 'crash', /^panic: assignment to entry in nil map \(commands.go:\d+\)$/],
    ['deadlock', 'crash', /^fatal error: all goroutines are asleep - deadlock! \(commands.go:\d+\)$/],
    ['store', 'crash', /reading back the file state is not available in a simulation/],
    ['fail', 'crash', /3/],
    ['exit', 'exit', /0/],
    ['spin', 'hang', /^an endless loop in main\.spin: /],
    ['hoard', 'crash', /^fatal error: out of memory/],
  ])('ends by %s, with a message', (command, kind, message) => {
    const isLimit = ['store', 'spin', 'hoard'].includes(command) || undefined;
    expect(drive(load(), [command]).exit).toEqual({ kind, isLimit, message: expect.stringMatching(message) });
  });

  const main = 'package main\nfunc main() { println(text) }';
  const text = (value: string) => `package main\nconst text = "${value}"`;
  const module = { 'go.mod': 'module node\ngo 1.21', 'main.go': main, 'text.go': text('found') };

  test.each([
    ['a module', module, '.'],
    ['one file of a folder without a module', { 'main.go': main, 'text.go': text('found') }, 'main.go'],
    ['one of several programs in a folder', { ...module, 'other.go': 'package main\nfunc main() {}' }, 'main.go'],
  ])('is built from %s', (_, files, path) => {
    expect(drive(loadGoProgram(join(writeProject(files), path))).log).toEqual(['found']);
  });

  test.each([
    ['a module', { 'go.mod': module['go.mod'] }],
    ['a folder without a module', {}],
  ])('of %s has its embedded files as inputs, which no output may replace', (_, files) => {
    const folder = writeProject({
      ...files,
      'main.go': main,
      'text.go': 'package main\nimport _ "embed"\n//go:embed "my text.*"\nvar text string',
      'my text.json': '1',
      'report.json': '2',
    });
    const inputs = withInputs(() => {
      loadGoProgram(folder);
      return getInputs();
    });
    expect(['my text.json', 'report.json'].filter((name) => isAmong(join(folder, name), inputs))).toEqual([
      'my text.json',
    ]);
  });

  test('has an identity that covers all of its files, in any folder', () => {
    const identify = (changes = {}) => loadGoProgram(writeProject({ ...module, ...changes })).identity;
    const identity = identify();
    expect(identify()).toBe(identity);
    expect(identify({ 'text.go': text('other') })).not.toBe(identity);
  });

  test.each([
    [{ 'main.go': main }, /main.go:2:23: undefined: text/],
    [{ 'a.go': main, 'b.go': main }, /has several programs. Name one: a.go, b.go/],
    [{ 'notes.txt': '' }, /has no Go file with "func main"/],
  ])('is refused for %j, with the reason', (files, message) => {
    expect(() => loadGoProgram(writeProject(files))).toThrow(message);
  });
});
