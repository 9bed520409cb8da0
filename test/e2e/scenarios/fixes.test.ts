/** No flaw looks better than its cure: in each scenario whose head names the setting that mends its flaw. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eachNth, isLong } from '../../support/long.ts';
import { rightAnswers } from '../../support/protocols/right-answers.ts';

/** These take several seconds each. */
const LONG = ['chord-churn.yaml', 'supernode-hardened.yaml', 'superpeer-large.yaml'];
const FOLDER = join(import.meta.dirname, '../../../scenarios');

/** The flawed run, and the mended one, as edits of the scenario. */
interface Pair {
  readonly file: string;
  readonly text: string;
  readonly flawed: readonly string[];
  readonly mended: readonly string[];
}

const pairs = readdirSync(FOLDER).flatMap((file): readonly Pair[] => {
  if (!file.endsWith('.yaml') || (LONG.includes(file) && !isLong)) return [];
  const text = readFileSync(join(FOLDER, file), 'utf8');
  const [, edit] = /^#.*--set ((?:variant|traits\.\w+)=\w+)`/m.exec(text) ?? [];
  if (edit === undefined) return [];
  const isCure = edit !== 'variant=described';
  return [{ file, text, flawed: isCure ? [] : [edit], mended: isCure ? [edit] : [] }];
});

test('the heads of the scenarios name many cures', () => {
  expect(pairs.length).toBeGreaterThan(20);
});

test.each(eachNth(3, pairs))('$file', ({ text, flawed, mended }) => {
  const [flaw, cure] = [rightAnswers(text, flawed), rightAnswers(text, mended)];
  // Where the flaw is not about answers, both are equal but for chance.
  expect(cure.share).toBeGreaterThanOrEqual(flaw.share - 2 * Math.hypot(flaw.error, cure.error));
});
