/**
 * An expectation that cannot fail proves nothing. A scenario that shows a flaw must not show it when the flaw is mended, and its head
 * says how to mend it: "With `--set variant=hardened` … these expectations fail". What other heads say of `--set` is held to it too.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { expectsViolation } from '../../../sim/report/requirement.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';
import { eachNth } from '../../support/long.ts';

function planOf(file: string, overrides: readonly string[]) {
  const text = readFileSync(`scenarios/${file}`, 'utf8');
  const loaded = loadScenario(text, { file, systems, overrides });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  return loaded.plan;
}

/** The comment at the head, on one line. */
function headOf(file: string): string {
  const [head] = readFileSync(`scenarios/${file}`, 'utf8').split(/\n(?!#)/);
  return head.replace(/\n#\s*/g, ' ');
}

const files = readdirSync('scenarios', { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => file.endsWith('.yaml') && !file.startsWith('studies/'))
  .sort();
const flawed = files.filter((file) =>
  planOf(file, []).expect.some(({ requirement }) => expectsViolation(requirement.kind)),
);
const others = files.filter(
  (file) => !flawed.includes(file) && /`--set [^`]+`.*these expectations (then )?fail/.test(headOf(file)),
);

function expectationsWith(edit: string, file: string) {
  const simulation = new Simulation(planOf(file, [edit]));
  simulation.run();
  return reportOf(simulation, { title: '', file, overrides: [edit] }).expectations;
}

/** The first `--set` that the head names. */
function editOf(file: string): string {
  const edit = /`--set ([^`]+)`/.exec(headOf(file))?.[1];
  if (edit === undefined) throw new Error(`the head of ${file} does not say with which \`--set …\` its flaw is mended`);
  return edit;
}

describe('with its flaw mended, no scenario shows the flaw', () => {
  test('there are some that show one', () => {
    expect(flawed.length).toBeGreaterThan(10);
  });

  test.each(eachNth(10, flawed))('%s', (file) => {
    const still = expectationsWith(editOf(file), file).filter(
      ({ requirement, result }) => expectsViolation(requirement) && result !== 'failed',
    );
    expect(still.map(({ text, finding }) => `${text}: ${finding}`)).toEqual([]);
  });
});

test.each(eachNth(10, others))('%s fails as its head says', (file) => {
  const results = expectationsWith(editOf(file), file).map(({ result }) => result);
  expect(results).toContain('failed');
});
