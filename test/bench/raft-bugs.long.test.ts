import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { applyBug, RAFT_BUGS, readWitness } from '../../bench/raft-bugs/bugs.ts';
import { raft } from '../../docs/examples/famous/raft/raft.ts';
import { simulate } from '../../lib/test.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const RAFT = resolve('docs/examples/famous/raft');
const source = readFileSync(join(RAFT, 'server.ts'), 'utf8').replaceAll("from './", `from '${RAFT}/`);

test.each(RAFT_BUGS.filter(readWitness))('the witness of $name fails only with that bug', async (bug) => {
  const file = join(folder, `${bug.name}.ts`);
  writeFileSync(file, applyBug(source, bug));
  const mutant = { ...raft, roles: { server: { description: '', machine: (await import(file)).server } } };
  const results = [raft, mutant].map((system) => simulate(system, readWitness(bug)).finish().report.result);
  expect(results).toEqual(['passed', 'failed']);
});
