// The module loader of a realm, with the real Node as its oracle.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadScript } from '../../../../extensions/hosted/javascript/index.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { type Files, writeProgram } from '../../../support/cli/write-program.ts';
import { runProgram } from './harness.ts';
import { evaluateInNode, modules, PORTABLE_FORMS, REALM_FORMS } from './module-forms.ts';

const root = temporaryFolder();
const run = (files: Files | string) => runProgram(writeProgram(root, files));

test.each([...evaluateInNode(root, { ...PORTABLE_FORMS, ...REALM_FORMS })])(
  'as in Node: %s',
  (_, { file, printed }) => {
    expect(runProgram(file)).toMatchObject({ lines: [printed], exit: { kind: 'exit', message: 'exit code 0' } });
  },
);

test('random graphs with cycles and top-level await run in the order of Node', async () => {
  const module = fc.record({
    imports: fc.shuffledSubarray([...'abcdef'], { minLength: 1, maxLength: 3 }),
    awaits: fc.nat(2),
  });
  const graphs = await fc.sample(fc.array(module, { minLength: 6, maxLength: 6 }), { seed: 1, numRuns: 40 });
  const toText = ({ imports, awaits }, i: number) =>
    `${imports.map((name) => `import './${name}.mjs';`).join('')} log.push(${i});
     ${`await 0; log.push(${i});`.repeat(awaits)} export { log as result }`;
  const forms = Object.fromEntries(graphs.map((graph) => [JSON.stringify(graph), modules(graph.map(toText))]));
  for (const [graph, { file, printed }] of evaluateInNode(root, forms))
    expect(runProgram(file).lines, graph).toEqual([printed]);
});

test.each<[string, Files]>([
  [
    're-exports a type',
    { 'b.ts': `export { T, default } from './c'`, 'c.ts': `export type T = 1; export default 'ok'` },
  ],
  [
    'has export =',
    { 'b.ts': `import { join } from 'path'; import c = require('./c.json'); export = join(c)`, 'c.json': '"ok"' },
  ],
  ['imports compiled CommonJS', { 'b.js': `exports.__esModule = true; exports.default = 'ok'` }],
  [
    'has overloads, merged enums and ambient declarations',
    {
      'b.ts': `export enum E { no } export enum E { ok = 1 } export function f(): void; export function f() {}
        declare const x: 1; interface I {} namespace N { export type T = 1 } export { x, I, N }; export default E[1]`,
    },
  ],
])('TypeScript that %s loads', (_, files) => {
  expect(run({ 'a.ts': `import b from './b'; console.log(b)`, ...files }).lines).toEqual(['ok']);
});

test('a stack has the lines of the source', () => {
  const { exit } = run(`import {\n join\n} from 'path'\nexport\ndefault\n1\nthrow new Error(join('a'))`);
  expect(exit?.message).toMatch(/main\.js:7\b/);
});

test('a computed name is a refusal, and a missing optional package is none', () => {
  const file = writeProgram(root, `try { require('absent') } catch {} try { require('./' + 'b') } catch {}`);
  expect(loadScript(file).start({ name: 'n1', seed: 1 }).step(0, null).refused).toEqual(["require('./b')"]);
});

test('compiled code is cached by content, and a damaged or unwritable cache does no harm', () => {
  vi.stubEnv('XDG_CACHE_HOME', root);
  onTestFinished(() => void vi.unstubAllEnvs());
  const folder = join(root, 'peerscope/javascript');
  const print = (word: string) => run(`console.log('${word}') ${' '.repeat(100_000)}`).lines[0];
  expect(print('one')).toBe('one');
  const entry = join(folder, readdirSync(folder)[0]);
  writeFileSync(entry, readFileSync(entry, 'utf8').replace("'one'", "'cached'"));
  expect([print('one'), print('two')]).toEqual(['cached', 'two']);
  writeFileSync(entry, '{"code":');
  expect(print('one')).toBe('one');
  vi.stubEnv('XDG_CACHE_HOME', entry);
  expect(print('one')).toBe('one');
});
