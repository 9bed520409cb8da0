/** The tables of flaws in `docs/systems/` give the shares of right answers that their scenarios have now. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eachNth, isLong } from '../../support/long.ts';
import { rightAnswers } from '../../support/protocols/right-answers.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** `| … | … | [gossip-zombie](…/gossip-zombie.yaml) | `ageTravels` | 94.9 % → 100 % |` */
const ROW = /^\|.*\|.*\(\.\.\/\.\.\/(scenarios\/\S+\.yaml)\)(.*) \| (.+) \| (.+ % → .+ %) \|$/gm;
/** This one takes several seconds. */
const LONG = 'scenarios/chord-churn.yaml';

const rows = ['chord', 'gossip', 'news', 'supernode', 'superpeer'].flatMap((system) => {
  const page = readFileSync(join(ROOT, `docs/systems/${system}.md`), 'utf8');
  return [...page.matchAll(ROW)].map(([, file, given, cure, shares]) => ({ file, given, cure, shares }));
});

/** The edits that come with the scenario: `--set variant=correct`. */
const givenIn = (text: string) => [...text.matchAll(/`--set '?(.+?)'?`/g)].map(([, edit]) => edit);

/** `ageTravels` and `adoptsUnchecked=false` are traits; `config.rpcTimeout=3s` is any other edit. */
const curesIn = (text: string) =>
  [...text.matchAll(/`([\w.=]+)`/g)].map(([, edit]) => {
    if (edit.includes('.')) return edit;
    return `traits.${edit}${edit.includes('=') ? '' : '=true'}`;
  });

const percent = (share: number) => `${Number((100 * share).toFixed(1))} %`;

test('there are such rows', () => {
  expect(rows.length).toBeGreaterThan(20);
});

const tried = rows.filter(({ file }) => isLong || file !== LONG);

test.each(eachNth(7, tried))('$file: $shares with $cure', ({ file, given, cure, shares }) => {
  const text = readFileSync(join(ROOT, file), 'utf8');
  const flawed = givenIn(given);
  const [flaw, mended] = [flawed, [...flawed, ...curesIn(cure)]].map((edits) =>
    percent(rightAnswers(text, edits).share),
  );
  expect(`${flaw} → ${mended}`).toBe(shares);
});
