import { describe, expect, test } from 'vitest';
import { findingsOf, type Judges, verdictOf, verdictsOf } from './table.ts';

/**
 * Every check of the system catches a mutant, and finds nothing wrong with the real one. The titles are the
 * list of checks and machines: `npx vitest run test/protocols/judges --reporter=verbose`.
 * @param select the rows to run, if not all.
 */
export function testJudges(judges: Judges, select = <T>(rows: readonly T[]) => rows): void {
  describe(judges.system.name, () => {
    test.each(select(Object.entries(judges.properties)).map(([name, { by }]) => [name, by]))('%s ← %s', (property) => {
      expect(findingsOf(judges, property)).toEqual([judges.properties[property].finds, null]);
    });

    for (const row of select(judges.answers)) {
      test(`${row.asks[0]}: ${verdictOf(row)} ← ${row.by}`, () => {
        expect(verdictsOf(judges, row)).toEqual([row.finds, row.insteadOf ?? 'correct']);
      });
    }
  });
}
