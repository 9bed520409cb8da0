// Every check of every system catches a mutant, and finds nothing wrong with the real machine. The titles are
// the list of checks and mutants: `npm run test:all -- test/protocols/judges --reporter=verbose`.

import { describe, expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { chordJudges } from './chord.ts';
import { gossipJudges } from './gossip.ts';
import { newsJudges } from './news.ts';
import { supernodeJudges } from './supernode.ts';
import { superpeerJudges } from './superpeer.ts';
import { findingsOf, type Judges, missingIn, verdictOf, verdictsOf } from './table.ts';

const TABLES: readonly Judges[] = [supernodeJudges, chordJudges, superpeerJudges, newsJudges, gossipJudges];

test.each([...systems.values()])('nothing is left out of $name', (system) => {
  const judges = TABLES.find((table) => table.system.name === system.name);
  expect(judges, `write a table for ${system.name}, as in chord.ts, and add it to TABLES`).toBeDefined();
  expect(
    missingIn(judges!),
    `add these to test/protocols/judges/${system.name}.ts, each with a machine that breaks it`,
  ).toEqual([]);
});

describe.each(TABLES)('$system.name', (judges) => {
  const properties = Object.entries(judges.properties);
  test.each(properties.map(([name, { by }]) => [name, by]))('%s ← %s', (property) => {
    expect(findingsOf(judges, property)).toEqual([judges.properties[property].finds, null]);
  });

  for (const row of judges.answers) {
    test(`${row.asks[0]}: ${verdictOf(row)} ← ${row.by}`, () => {
      expect(verdictsOf(judges, row)).toEqual([row.finds, row.insteadOf ?? 'correct']);
    });
  }
});
