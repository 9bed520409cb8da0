/** The tables of flaws in `docs/systems/` give the shares of right answers that their scenarios have now. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eachNth, isLong } from '../../support/long.ts';
import { measureCorrectShare, type Runner } from './runner.ts';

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
const givenIn = (text: string) => [...text.matchAll(/`--set "?(.+?)"?`/g)].map(([, edit]) => edit);

/** `ageTravels` and `adoptsUnchecked=false` are traits; `config.rpcTimeout=3s` is any other edit. */
const curesIn = (text: string) =>
  [...text.matchAll(/`([\w.=]+)`/g)].map(([, edit]) => {
    if (edit.includes('.')) return edit;
    return `traits.${edit}${edit.includes('=') ? '' : '=true'}`;
  });

const percent = (share: number) => `${Number((100 * share).toFixed(1))} %`;

export function testFlawTables(run: Runner): void {
  test('there are such rows', () => {
    expect(rows.length).toBeGreaterThan(20);
  });

  const tried = rows.filter(({ file }) => isLong || file !== LONG);

  test.each(eachNth(7, tried))('$file: $shares with $cure', async ({ file, given, cure, shares }) => {
    const bug = await measureCorrectShare(run, file, givenIn(given));
    const fix = await measureCorrectShare(run, file, [...givenIn(given), ...curesIn(cure)]);
    expect(`${percent(bug.share)} → ${percent(fix.share)}`).toBe(shares);
  });
}
