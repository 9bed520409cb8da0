/** The tables of flaws in `docs/systems/` give the symptoms that their scenarios have now. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatDuration } from '../../../sim/base/time.ts';
import { eachNth, isLong } from '../../support/long.ts';
import type { Runner } from './runner.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** `| … | … | [gossip-zombie](…/gossip-zombie.yaml) | `ageTravels` | `ghost` results: 29 → 0 |` */
const ROW = /^\|.*\|.*\(\.\.\/\.\.\/(scenarios\/\S+\.yaml)\)(.*) \| (.+) \| (`.+): (.+ → .+) \|$/gm;
/** This one takes several seconds. */
const LONG = 'scenarios/chord-churn.yaml';

const rows = ['chord', 'gossip', 'news', 'supernode', 'superpeer'].flatMap((system) => {
  const page = readFileSync(join(ROOT, `docs/systems/${system}.md`), 'utf8');
  return [...page.matchAll(ROW)].map(([, file, given, fix, symptom, change]) => ({
    file,
    given,
    fix,
    symptom,
    change,
  }));
});

/** The edits that come with the scenario: `--set variant=correct`. */
const givenIn = (text: string) => [...text.matchAll(/`--set "?(.+?)"?`/g)].map(([, edit]) => edit);

/** `ageTravels` and `adoptsUnchecked=false` are traits; `config.rpcTimeout=3s` is any other edit. */
const fixesIn = (text: string) =>
  [...text.matchAll(/`([\w.=]+)`/g)].map(([, edit]) => {
    if (edit.includes('.')) return edit;
    return `traits.${edit}${edit.includes('=') ? '' : '=true'}`;
  });

/** A symptom is a verdict, or else the subject of one of the scenario's expectations. */
function measureSymptom(symptom: string, { operations, expectations, violations }) {
  const [, name, suffix] = symptom.split('`');
  const verdicts = operations.flatMap((each) => each.verdicts).filter(({ verdict }) => verdict === name);
  if (suffix === ' results') return verdicts.reduce((sum, { count }) => sum + count, 0);
  const { requirement, measured, unit } = expectations.find(({ text }) => text.startsWith(`${name}:`));
  if (requirement === 'bounds') return unit === 'us' ? formatDuration(measured) : measured;
  return violations.some(({ property }) => property === name) ? 'violated' : 'holds';
}

export function testFlawTables(run: Runner): void {
  test('the pages of the systems list more than 20 flaws with a symptom', () => {
    expect(rows.length).toBeGreaterThan(20);
  });

  const tried = rows.filter(({ file }) => isLong || file !== LONG);

  test.each(eachNth(7, tried))(
    'in $file, the fix $fix changes $symptom as documented: $change',
    async ({ file, given, fix, symptom, change }) => {
      const measure = async (edits: readonly string[]) => {
        const flags = [...givenIn(given), ...edits].flatMap((edit) => ['--set', edit]);
        return measureSymptom(symptom, (await run(file, flags)).report);
      };
      expect(`${await measure([])} → ${await measure(fixesIn(fix))}`).toBe(change);
    },
  );
}
