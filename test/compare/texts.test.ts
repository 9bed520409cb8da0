/** How differences are shown, and which commits `--against` refuses. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { leafLines, sideBySide } from '../../cli/diff/columns.ts';
import { loadRevision } from '../../cli/diff/revision.ts';
import { summarizeReport, versionDifferenceLines } from '../../cli/diff/version-difference.ts';
import type { Report } from '../../sim/report/report.ts';
import { inShell, temporaryFolder } from '../support/cli/fake-shell.ts';

test('two texts stand side by side, with a mark where they differ', () => {
  expect(sideBySide('the same', 'the same', 41)).toEqual(['  the same             the same']);
  expect(sideBySide('one two three four five', 'a', 41)).toEqual([
    '  one two three four | a',
    '  five               |',
  ]);
  expect(sideBySide('', 'x'.repeat(20), 41)).toEqual([`${' '.repeat(21)}| ${'x'.repeat(18)}`, `${' '.repeat(21)}| xx`]);
});

test('twelve differences are shown, each with 200 characters', () => {
  const many = Array.from({ length: 14 }, (_, index) => ({ path: `p${index}`, left: index, right: undefined }));
  const lines = leafLines(many, 41);
  expect([lines.length, lines[0], lines.at(-1)]).toEqual([
    13,
    '  p0: 0              | p0: (nothing)',
    '  and 2 other differences',
  ]);
  expect(leafLines(many.slice(0, 12), 41)).toHaveLength(12);
  const [long] = leafLines([{ path: '', left: 'x'.repeat(200), right: 'y'.repeat(199) }], 1000);
  expect(long.trim()).toBe(`${'x'.repeat(200)}${' '.repeat(297)} | ${'y'.repeat(199)}`);
  expect(leafLines([{ path: '', left: 'x'.repeat(201), right: 1 }], 1000)[0]).toContain(`${'x'.repeat(200)}…`);
});

test('the outcome of a run is what a user notices first', () => {
  const report = {
    result: 'failed',
    expectations: [
      { text: 'a: always', result: 'passed', finding: 'held' },
      { text: 'b: always', result: 'failed', finding: 'false at 4s' },
    ],
    operations: [{ plural: 'lookups', verdicts: [{ verdict: 'wrong', count: 3 }] }],
    messages: { sent: 7 },
  } as unknown as Report;
  expect(summarizeReport(report)).toEqual({
    result: 'failed',
    'a: always': 'passed',
    'b: always': 'false at 4s',
    'lookups wrong': 3,
    'messages sent': 7,
  });
});

test('two versions of the code', async () => {
  const same = { against: 'HEAD~1', state: null, notCompared: [], outcomes: [], events: 1 };
  const state = {
    ...{ us: 2_000_000, process: 'n1', differences: [{ path: 'a', left: 1, right: 2 }] },
    ...{
      before: [{ event: 3, text: 'a timer' }],
      now: [
        { event: 3, text: 'a timer' },
        { event: 4, text: 'a message' },
      ],
    },
  };
  const outcomes = [{ path: 'result', left: 'passed', right: 'failed' }];
  const { out } = await inShell(async (shell) => {
    for (const difference of [same, { ...same, notCompared: ['b', 'c.d'], state, outcomes }])
      shell.out.write(`${versionDifferenceLines(difference, false, shell).join('\n')}\n\n`);
    return 0;
  });
  expect(out).toMatchInlineSnapshot(`
    "  HEAD~1                                          | now

    All states are the same, in 1 event.

    The outcomes are the same.

      HEAD~1                                          | now

    Only one version has these parts of a state, so they are not compared: b, c.d

    The first state that differs: n1, at 2s
      a: 1                                            | a: 2

    What led to it
      event 3: a timer                                  event 3: a timer
      (nothing)                                       | event 4: a message

    The outcomes
      result: passed                                  | result: failed

    "
  `);
});

test('a commit must be there, and build', async () => {
  const folder = temporaryFolder();
  await expect(loadRevision('HEAD', folder)).rejects.toThrow(
    `--against needs earlier versions, but ${folder} is not a git repository`,
  );
  mkdirSync(join(folder, 'sim'));
  writeFileSync(join(folder, 'sim/index.ts'), 'export const Simulation = ;\n');
  for (const command of ['init --quiet', 'add .', 'commit --quiet --message=Broken'])
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...command.split(' ')], {
      cwd: folder,
    });
  const problem = await loadRevision('HEAD', folder).catch((error: Error) => error.message);
  expect(problem).toMatchInlineSnapshot(`
    "--against HEAD: this version does not build
      <stdin>:2: there is no file protocols/registry.ts
      <stdin>:4: there is no file sim/scenario/load.ts
      <stdin>:5: there is no file sim/report/report.ts
      sim/index.ts:1: Unexpected ";""
  `);
});
