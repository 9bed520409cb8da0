// Every check of every system has a mutant.
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { chordJudges } from './chord.ts';
import { gossipJudges } from './gossip.ts';
import { newsJudges } from './news.ts';
import { supernodeJudges } from './supernode.ts';
import { superpeerJudges } from './superpeer.ts';
import { type Judges, missingIn } from './table.ts';

const TABLES: readonly Judges[] = [supernodeJudges, chordJudges, superpeerJudges, newsJudges, gossipJudges];

test.each([...systems.values()])('nothing is left out of $name', (system) => {
  const judges = TABLES.find((table) => table.system.name === system.name);
  expect(
    judges,
    `write a table for ${system.name}, as in chord.ts, and add it to TABLES; chord.test.ts runs its rows`,
  ).toBeDefined();
  expect(
    missingIn(judges!),
    `add these to test/protocols/judges/${system.name}.ts, each with a machine that breaks it`,
  ).toEqual([]);
});
