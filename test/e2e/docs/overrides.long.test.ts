/** Each `--set` and `--vary` of the manual, and of the examples of `--help`, gives a valid scenario. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatHelpExamples } from '../../../scripts/reference/commands.ts';
import { command } from '../../extensions/support/shell.ts';

const pages = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'));
const manual = ['README.md', ...pages.map((page) => `docs/${page}`)]
  .map((file) => readFileSync(file, 'utf8'))
  .concat(formatHelpExamples())
  .join('\n');
const all = (text: string, pattern: RegExp) => [...text.matchAll(pattern)];

/** The manual's copies of starter files, each with the scenario that it was copied from. */
const copies = new Map(all(manual, /new (\S+) --starter (\w+)/g).map(([, file, system]) => [file, `start/${system}`]));

/**
 * The arguments of a run for each level. Files in `out/` come from other commands, and `bench/` is too large.
 * The tests of the lectures run the commands with `replay`.
 */
const runs = all(
  manual,
  /\.\/peerscope (?:diff |hunt |study |why )?(?!out\/|bench\/|replay )(\S+)(.* --(?:set|vary) [^`#\n]*)/g,
).flatMap(([, scenario, options]) => {
  const set = all(options, /--(?:set|systems) (?:"[^"]*"|\S+)/g).map(([option]) => option);
  const factors = all(options, /--vary "?(\S+)=([^\s"]+)/g).map(([, name, values]) =>
    values.split(',').map((value) => `--vary ${name}=${value}`),
  );
  // With one level of each factor, it is a single run. The other factors have their first.
  const levels = factors.flatMap((own) => own.map((level) => factors.map((each) => (each === own ? level : each[0]))));
  return (levels.length === 0 ? [[]] : levels).map((level) =>
    [copies.get(scenario) ?? scenario, ...set, ...level].join(' '),
  );
});

test('the manual has such commands', () => expect(runs.length).toBeGreaterThan(20));

test.each([...new Set(runs)])('%s', async (line) => {
  const words = all(line, /"([^"]*)"|\S+/g).map(([word, quoted]) => quoted ?? word);
  const { code, out, err } = await command([...words, '--until', '1ms']);
  expect([0, 1], out + err).toContain(code);
});
