import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defineMachine, defineSystem } from '../../../lib/protocol.ts';
import { simulate } from '../../../lib/test.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { runFuzz } from '../../support/fuzz.ts';

const folder = temporaryFolder();
const DEFINE = `exports.define = ({ defineMachine, defineSystem }) =>
  (exports.ring = defineSystem({ name: 'ring', roles: { peer: defineMachine({ start: () => ({}) }) } }));`;

writeFiles(folder, {
  'sloppy.cjs': DEFINE,
  'strict.cjs': `// A ring.\n"use strict";\n${DEFINE}`,
  'outer.cjs': `'use strict';\nrequire('./handlers.cjs');\n${DEFINE}`,
  'handlers.cjs': '',
});

const load = (file: string) =>
  createRequire(import.meta.url)(join(folder, file)).define({ defineMachine, defineSystem });

test.each([
  ['sloppy.cjs', 'sloppy.cjs'],
  ['outer.cjs', 'handlers.cjs'],
])('a test refuses the system of %s, because %s is not strict', async (file, sloppy) => {
  const text = `${sloppy}: begin the file with 'use strict'`;
  expect(() => simulate(load(file), { nodes: 1 })).toThrow(text);
  expect((await runFuzz(load(file), { nodes: 1, runs: 1 }, folder)).failure).toContain(text);
});

test.each([
  ['strict.cjs', {}],
  ['sloppy.cjs', { strict: false }],
])('a test accepts the system of %s with %j', (file, more) => {
  expect(simulate(load(file), { nodes: 1, ...more }).finish().failures).toEqual([]);
});
