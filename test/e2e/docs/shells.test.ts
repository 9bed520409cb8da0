/**
 * The commands of the manual can be pasted into bash, zsh, cmd.exe and PowerShell, or their page
 * names bash.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pageFiles } from '../../../scripts/quoted-outputs.ts';
import { formatHelpExamples } from '../../../scripts/reference/commands.ts';

/** What the shells read differently, outside double quotes. */
const NOT_PORTABLE = /['$;&(){}[\]\\]|^\w+=|^np[mx] .*,/;
const NPM_OPTION = /^npm .* -- (.* )?-/;

function listProblems(page: string): readonly string[] {
  const prose = page.replace(/^```[\s\S]*?^```/gm, '');
  // A script with `#!` is saved, and not pasted.
  const blocks = [...page.matchAll(/^```(?:ba)?sh.*\n(?!#!)([\s\S]*?)^```/gm)];
  const inline = prose.match(/(?<=`)(\.\/peerscope|npm|npx|--set) [^`\n]+/g) ?? [];
  const commands = [...blocks.flatMap(([, text]) => text.split('\n')), ...inline];
  // The page that lists all shells does not choose one.
  const needsBash = /\bbash\b(?!, zsh)/.test(prose);
  return commands.flatMap((command) => {
    const bare = command.replace(/"[^"$!]*"|\[\w+(\.\.\.)?\]/g, '');
    if (/(^|\s)#/.test(bare)) return `${command}: zsh and cmd.exe pass a comment on as arguments`;
    if (needsBash) return [];
    if (NOT_PORTABLE.test(bare)) return `${command}: use double quotes, or name bash on the page`;
    return NPM_OPTION.test(bare) && !prose.includes('npm.cmd') ? `${command}: PowerShell needs npm.cmd` : [];
  });
}

test('each command of the manual can be pasted', () => {
  const files = [...pageFiles(), 'CONTRIBUTING.md', 'test/README.md'];
  const problems = files.flatMap((file) => listProblems(readFileSync(file, 'utf8')).map((text) => `${file}: ${text}`));
  expect(problems).toEqual([]);
});

test('each example of `--help` can be pasted', () => {
  const examples = formatHelpExamples();
  expect(examples).toContain('./peerscope hunt ');
  expect(listProblems(examples)).toEqual([]);
});

test.each([
  'npm test  # all',
  '# the tests',
  "./peerscope why a 'ideal ring'",
  './peerscope a --set expect=[]',
  'SEED=1 npm test',
  'npm run sim -- a --seed 7',
])('%s is refused', (command) => {
  expect(listProblems(`\`\`\`sh\n${command}\n\`\`\``)).toHaveLength(1);
});
