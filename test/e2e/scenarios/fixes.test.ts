/**
 * The header comment of a scenario that shows a bug names its fix: "With `--set variant=hardened` …
 * these expectations fail". An expectation that cannot fail proves nothing, so each such claim is run.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { expectsViolation } from '../../../sim/report/requirement.ts';
import { loadText } from '../../support/load-text.ts';
import { eachNth, isLong } from '../../support/long.ts';
import { rightAnswers } from '../../support/protocols/right-answers.ts';

const scenarios = readdirSync('scenarios', { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => file.endsWith('.yaml') && !file.startsWith('studies/'))
  .sort()
  .map((file) => {
    const text = readFileSync(`scenarios/${file}`, 'utf8');
    const header = text.split(/\n(?!#)/)[0].replace(/\n#\s*/g, ' ');
    const showsBug = loadText(text, { systems }).plan.expect.some(({ requirement }) =>
      expectsViolation(requirement.kind),
    );
    return { file, text, header, showsBug };
  });

/** The report with the first `--set` that the header names. */
function runWithFix({ file, text, header }: (typeof scenarios)[number]) {
  const edit = /`--set ([^`]+)`/.exec(header)?.[1];
  if (edit === undefined) throw new Error(`the header of ${file} does not say which \`--set …\` fixes its bug`);
  const simulation = new Simulation(loadText(text, { systems, overrides: [edit] }).plan);
  simulation.run();
  return reportOf(simulation, { title: '', file, overrides: [edit] });
}

describe('with its fix, the bug does not occur', () => {
  const withBug = scenarios.filter(({ showsBug }) => showsBug);

  test('many scenarios show a bug', () => {
    expect(withBug.length).toBeGreaterThan(10);
  });

  test.each(eachNth(10, withBug))('$file', (scenario) => {
    const { bugAbsent, expectations } = runWithFix(scenario);
    expect(bugAbsent, expectations.map(({ text, finding }) => `${text}: ${finding}`).join('\n')).toBe(true);
  });
});

const claimsFailure = /`--set [^`]+`.*these expectations (then )?fail/;
const others = scenarios.filter(({ showsBug, header }) => !showsBug && claimsFailure.test(header));

test.each(eachNth(10, others))('$file fails as its header says', (scenario) => {
  expect(runWithFix(scenario).expectations.map(({ result }) => result)).toContain('failed');
});

describe('no bug gives more correct responses than its fix', () => {
  const pairs = scenarios.flatMap(({ file, text }) => {
    const [, edit] = /^#.*--set ((?:variant|traits\.\w+)=\w+)`/m.exec(text) ?? [];
    if (edit === undefined || file.includes('/')) return [];
    const isFix = edit !== 'variant=described';
    return [{ file, text, withBug: isFix ? [] : [edit], withFix: isFix ? [edit] : [] }];
  });

  test('many headers name a variant or a trait', () => {
    expect(pairs.length).toBeGreaterThan(20);
  });

  test.runIf(isLong).each(pairs)('$file', ({ text, withBug, withFix }) => {
    const [bug, fix] = [rightAnswers(text, withBug), rightAnswers(text, withFix)];
    // If the bug does not affect responses, both shares are equal but for chance.
    expect(fix.share).toBeGreaterThanOrEqual(bug.share - 2 * Math.hypot(bug.error, fix.error));
  });
});
