/** The tables of flaws in `docs/systems/` give the symptoms that their scenarios have now. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatDuration } from '../../../sim/base/time.ts';
import { eachNth, isFull, isLong } from '../../support/long.ts';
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

/** The runs of a control experiment: several seeds, or several times of a crash if the scenario draws nothing. */
function listTrials(file: string): readonly (readonly string[])[] {
  if (file.endsWith('news-unread-lost.yaml')) return ['10.65s', '10.87s'].map((at) => ['--set', `script.2.at=${at}`]);
  return ['1', '2', '3', '4', '5'].map((seed) => ['--seed', seed]);
}

/** Their pages say below the table that these fixes make a symptom rare, but not impossible. */
const MITIGATIONS = ['`retriesQueries`', '`pingsPeers`', 'no trait, but a longer timeout: `config.rpcTimeout=3s`'];

/** A part of a fix may need another setting to run at all: a single successor holds only one further replica. */
const WITHOUT = { 'traits.keepsSuccessorList=true': ['config.replicas=2'] };

const toNumber = (symptom) => ({ holds: 0, violated: 1 })[symptom] ?? Number.parseFloat(symptom);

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

  const controlled = rows.filter(({ fix }) => isFull || (isLong && fixesIn(fix).length > 1));

  test.each(controlled)(
    'in $file, the fix $fix removes the flaw in several runs, and no part of it does',
    async ({ file, given, fix, symptom, change }) => {
      const measure = async (edits: readonly string[]) => {
        const flags = [...givenIn(given), ...edits].flatMap((edit) => ['--set', edit]);
        let sum = 0;
        for (const trial of listTrials(file))
          sum += toNumber(measureSymptom(symptom, (await run(file, [...flags, ...trial])).report));
        return sum;
      };
      const [before, after] = change.split(' → ').map(toNumber);
      const [edits, flawed] = [fixesIn(fix), await measure([])];
      // Where the table admits a remainder, its share may vary with the seed.
      const allowed = after === 0 && !MITIGATIONS.includes(fix) ? 0 : flawed * (after / before + 0.1);
      expect(await measure(edits)).toBeLessThanOrEqual(allowed);
      for (const omitted of edits) {
        const part = edits.filter((edit) => edit !== omitted).concat(WITHOUT[omitted] ?? []);
        expect(part.length === 0 ? flawed : await measure(part), `without ${omitted}`).toBeGreaterThan(allowed);
      }
    },
  );
}
