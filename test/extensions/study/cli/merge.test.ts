import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { codeHash } from '../../../../cli/cores/code-hash.ts';
import type { Shell } from '../../../../cli/shell/shell.ts';
import type { JournalLine } from '../../../../extensions/study/cli/journal.ts';
import { loadStudy } from '../../../../extensions/study/cli/load.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { type Setting, temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { isLong } from '../../../support/long.ts';
import { compareTranscript, inShell, sim } from '../../support/shell.ts';

const env = { npm_lifecycle_event: 'sim', INIT_CWD: temporaryFolder() };

function write(file: string, text: string): void {
  mkdirSync(dirname(join(env.INIT_CWD, file)), { recursive: true });
  writeFileSync(join(env.INIT_CWD, file), text);
}

const writeJournal = (file: string, lines: readonly object[]) =>
  write(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));

async function withShell<T>(work: (shell: Shell) => Promise<T>, setting: Setting = {}): Promise<T> {
  let result!: T;
  await inShell(
    async (shell) => {
      result = await work(shell);
      return 0;
    },
    { env, ...setting },
  );
  return result;
}

const loaded = (request: Parameters<typeof loadStudy>[0]) => withShell((shell) => loadStudy(request, shell));
const GREET = 'system: greeters\nduration: 2s\nworkload: { greet: { rate: 1/s } }\n';
write('greet.yml', GREET);
write('more/greet.yml', `${GREET}nodes: 2\n`);

describe.runIf(isLong)('a merge with missing runs', () => {
  /** @param linesOf the journal, from all runs of the study. */
  async function merged(folder: string, keys: string, linesOf: (all: readonly JournalLine[]) => readonly object[]) {
    write(`${folder}/study.yaml`, `study: Why?\nscenario: scenario.yaml\n${keys}\n`);
    write(`${folder}/scenario.yaml`, GREET);
    const { study } = await loaded({ file: `${folder}/study.yaml` });
    const code = await codeHash(null);
    const all = new Results(study).missing().map((task) => ({ code, ...task, events: 1, fingerprint: '', values: {} }));
    writeJournal(`${folder}/journal-1-of-2.ndjson`, linesOf(all));
    const { code: exit, out } = await sim(['study', 'merge', folder], { env });
    expect(exit).toBe(4);
    return out
      .slice(out.lastIndexOf('\n\n') + 2)
      .split('\n')
      .slice(0, -2);
  }

  test('does not count other code, and keeps all lines in one journal', async () => {
    const lines = await merged('one', 'repeat: 3', ([a, b, c]) => [{ ...b, code: 'old' }, c, a]);
    expect(lines).toEqual([
      '1 run is missing:',
      '  all runs: seed 2',
      'Not counted: 1 run of other code. All hosts need the same version.',
    ]);
    expect(readFileSync(join(env.INIT_CWD, 'one/journal.ndjson'), 'utf8').match(/(?<="seed":")\d/g)).toEqual([
      '1',
      '3',
      '2',
    ]);
  });

  test.each([
    [20, 21, '  nodes 20: seeds 1, 2'],
    [21, 22, '  and in 1 more cell'],
  ])('names 20 of %i cells', async (cells, count, last) => {
    const lines = await merged(
      `cells-${cells}`,
      `repeat: 2\nvary: { nodes: { from: 1, to: ${cells}, step: 1 } }`,
      ([first]) => [first],
    );
    expect(lines.length).toEqual(count);
    expect(lines[1]).toBe('  nodes 1: seed 2');
    expect(lines.at(-1)).toEqual(last);
  });

  test('counts what the folder for the result has already', async () => {
    await merged('first', 'repeat: 3', ([a]) => [a]);
    await merged('second', 'repeat: 3', ([, b]) => [b]);
    expect((await sim(['study', 'merge', 'first', '--out', 'second'], { env })).out).toContain('1 run is missing:');
  });
});

test('the help of `study merge`', () => compareTranscript(`${import.meta.dirname}/testdata/merge-help.txt`));
